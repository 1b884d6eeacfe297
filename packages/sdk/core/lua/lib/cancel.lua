-- Cancels an attempt: releases its lease, removes it from the queue, and blocks its in-flight acquires.
local Attempts = require('locks.ended-attempts')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Lock = require('locks.lock')
local Queue = require('locks.queue')
local Waiter = require('locks.waiter')

local Cancel = {}

local function cancel(lock, waiter)
  local holder = Holders.find_own(lock, waiter.attempt, waiter.owner)
  if holder then Holders.release(lock, holder) end
  Queue.leave(lock, waiter)
  Attempts.cancel(lock, waiter.attempt)
  Handover.catch_up(lock)
  Commit.run(lock)
end

-- Cancels the `i`th attempt in KEYS and ARGV (see ../cancel.lua). Returns a rejection if its lock can't be
-- read.
function Cancel.run(i)
  local kind, capacity, entry = unpack(ARGV, 3 * i - 2, 3 * i)
  local may_still_acquire = kind ~= ''
  local lock, rejection = Lock.read(Lock.keys(i), may_still_acquire and kind or nil, tonumber(capacity))
  -- A lock with no record has no lease to release, so skip it. The exception is when an acquire may still be
  -- in flight: blocking that request requires creating a record.
  if lock and (may_still_acquire or not lock.is_new) then cancel(lock, Waiter.decode(entry)) end
  return rejection
end

return Cancel
