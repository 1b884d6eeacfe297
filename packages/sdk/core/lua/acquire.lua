-- Acquires the lock if it has capacity and no waiters; otherwise joins or stays in the queue. If the attempt
-- already holds the lock, confirms its lease. Implemented in lib/acquire.lua.
--
-- KEYS   the lock's five keys (lib/lock.lua), then the attempt's cancellation key (lib/ended-attempts.lua)
-- ARGV   1 kind
--        2 capacity passed by this caller
--        3 queue entry (lib/waiter.lua)
--        4 mode:      "try"          acquire without joining the queue
--                     "wait"         acquire or join the queue
--                     "barge-try"    like "try", but jump the queue if there's capacity
--                     "barge"        like "wait", but jump the queue if there's capacity
--                     "barge-steal"  revoke all leases and acquire
--        5 maximum number of waiters; 0 for unlimited
-- reply  {"granted", fence, remaining ms, owner, now}
--        {"queued", free in ms, ms since the latest grant, position, now}
--        {"held", free in ms, ms since the latest grant, waiters, now}: the mode doesn't wait
--        {"full", same fields}: the queue has the maximum number of waiters
--        {"ended"}: the attempt's lease ended or was downgraded, or the attempt was canceled
--        {"kind", kind, capacity, 1} | {"newer", 1}: the lock name was rejected (lib/lock.lua)
--
-- Atomic because the holders, queue, next fencing token, and grant must be consistent.
--
-- The directive below selects which replies wait for replicas if the store has `acks`
-- (../commands/replica-ack-rules.ts).
--@acknowledged granted
local Acquire = require('locks.acquire')
local FastPath = require('locks.uncontended-mutex-path')
local Notifications = require('locks.waiter-notifications')

local granted = FastPath.acquire(unpack(ARGV))
if granted then return granted end

local reply, rejection = Acquire.run(unpack(ARGV))
return rejection or Notifications.mark_if_muted(reply)
