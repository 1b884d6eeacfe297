-- Cancels attempts: releases their leases, removes them from the queue, and blocks their acquires that are
-- still on the way.
--
-- KEYS   five keys for each attempt (lib/lock.lua), then the cancellation key of each (lib/attempts.lua)
-- ARGV   three for each attempt: kind, capacity, queue entry (lib/waiter.lua). Kind and capacity are empty
--        if the attempt can only have a lease: it is not queued, and no acquire is on the way
-- reply  1 | {"newer", index}: the script has ended at this attempt, and cancelled only those before it
--
-- One step, because the acquire must not run between the check and the cancellation.
local Attempts = require('locks.attempts')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Limits = require('locks.limits')
local Lock = require('locks.lock')
local Queue = require('locks.queue')
local Waiter = require('locks.waiter')

local function request_at(i)
  local kind, capacity, entry = unpack(ARGV, 3 * i - 2, 3 * i)
  if kind == '' then return { waiter = Waiter.decode(entry) } end
  return { waiter = Waiter.decode(entry), kind = kind, capacity = tonumber(capacity) }
end

local function cancel(lock, waiter)
  local holder = Holders.find_own(lock, waiter.attempt, waiter.owner)
  if holder then Holders.release(lock, holder) end
  Queue.leave(lock, waiter)
  Attempts.cancel(lock, waiter.attempt)
  Handover.catch_up(lock)
  Commit.run(lock)
end

Limits.divide(Lock.count())
for i = 1, Lock.count() do
  local request = request_at(i)
  local lock, refusal = Lock.read(Lock.keys(i), request.kind, request.capacity)
  if Lock.is_newer(refusal) then return refusal end
  -- A name without a record has no lease. It gets a record only if an acquire has to be blocked.
  local may_still_acquire = request.kind ~= nil
  if lock and (may_still_acquire or not lock.is_new) then cancel(lock, request.waiter) end
end
return 1
