-- Takes several mutexes if all of them are free and nobody waits for any; otherwise none. All get the same
-- fencing token, so the next grant of any of them has a greater one.
--
-- KEYS   five keys for each name (lib/lock.lua), then the attempt's cancellation keys (lib/attempts.lua)
-- ARGV   1 queue entry (lib/waiter.lua), the same for all names
-- reply  {"granted", remaining ms, owner, now, the fence of each name ...}
--        {"held", index of the busy name, free in ms, ms since its latest grant, now}
--        {"ended"} | {"kind", kind, capacity, index} | {"newer", index}
--
-- One step, because all or nothing must be decided on one state of all names. If it is stopped halfway, a
-- repetition takes the rest, and a cancellation releases what was taken.
--@acknowledged granted
local Attempts = require('locks.attempts')
local Clock = require('locks.clock')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Limits = require('locks.limits')
local Lock = require('locks.lock')
local Waiter = require('locks.waiter')

local waiter = Waiter.decode(ARGV[1])

-- The reply that refuses the whole request because of this name, or nil.
local function find_obstacle(lock)
  local record = lock.record
  if Attempts.has_ended(lock, waiter.attempt) then return { 'ended' } end
  if Holders.find(lock, waiter.attempt) then return nil end
  if not record.first and Holders.has_room(record, waiter) then return nil end
  return { 'held', lock.keys.index, Holders.free_in(lock), Holders.last_granted_ago(record), Clock.now() }
end

Limits.divide(Lock.count())
-- First check all names, and choose the token. Nothing is granted yet.
local locks, fence = {}, 0
for i = 1, Lock.count() do
  local lock, refusal = Lock.read_as(Lock.keys(i), 'mutex', 1)
  if not lock then return refusal end
  Handover.catch_up(lock)
  -- Save what catch_up has done for other waiters, even if this request is refused. But an unused name must
  -- not become a mutex unless it is granted.
  if not lock.was_unused then Commit.run(lock) end
  local obstacle = find_obstacle(lock)
  if obstacle then return obstacle end

  local holder = Holders.find(lock, waiter.attempt)
  if holder then
    -- A repetition, perhaps by another process, continues the lease with its first owner.
    waiter.owner = holder.owner
    fence = math.max(fence, holder.fence)
  else
    fence = math.max(fence, Holders.next_fence(lock.record))
  end
  locks[i] = lock
end

local reply = { 'granted', waiter.ttl_ms, waiter.owner, Clock.now() }
for _, lock in ipairs(locks) do
  local holder = Holders.find(lock, waiter.attempt)
  if holder then
    Holders.extend(lock, holder, waiter.ttl_ms)
    Holders.raise_fence(lock, holder, fence)
  else
    Holders.grant(lock, waiter, waiter.ttl_ms, fence)
  end
  Commit.run(lock)
  table.insert(reply, fence)
end
return reply
