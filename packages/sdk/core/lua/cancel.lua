-- Cancels attempts: releases their leases, removes them from the queue, and blocks their in-flight acquires.
--
-- KEYS   five keys per attempt (lib/lock.lua), then each attempt's cancellation key (lib/ended-attempts.lua)
-- ARGV   three per attempt: kind, capacity, queue entry (lib/waiter.lua). Kind and capacity are empty
--        if the attempt isn't queued and has no acquire in flight, so at most a lease needs releasing
-- reply  1 | {"newer", index}: the script stopped at this attempt and canceled only the earlier ones
--
-- Atomic because an acquire must not run between the check and the cancellation.
local Attempts = require('locks.ended-attempts')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Limits = require('locks.script-work-limits')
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
  local lock, rejection = Lock.read(Lock.keys(i), request.kind, request.capacity)
  if Lock.is_newer(rejection) then return rejection end
  -- A lock with no record has no lease to release, so skip it. The exception is when an acquire may still be
  -- in flight: blocking that request requires creating a record.
  local may_still_acquire = request.kind ~= nil
  if lock and (may_still_acquire or not lock.is_new) then cancel(lock, request.waiter) end
end
return 1
