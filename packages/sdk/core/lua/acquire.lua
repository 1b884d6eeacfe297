-- Takes the lock if it has room and nobody waits; otherwise joins the queue, or stays in it. If the attempt
-- holds the lock already, this confirms its lease. lib/acquire.lua has the steps.
--
-- KEYS   the five keys of the name (lib/lock.lua), then the attempt's cancellation key (lib/attempts.lua)
-- ARGV   1 kind
--        2 the capacity that this caller passed
--        3 queue entry (lib/waiter.lua)
--        4 the mode:  "try"          take the lock, but do not join the queue
--                     "wait"         take the lock, or join the queue
--                     "barge-try"    like "try", but take the lock ahead of the waiters if there is room
--                     "barge"        like "wait", but take the lock ahead of the waiters if there is room
--                     "barge-steal"  end all leases, and take the lock
--        5 the greatest number of waiters; 0 for no limit
-- reply  {"granted", fence, remaining ms, owner, now}
--        {"queued", free in ms, ms since the latest grant, position, now}
--        {"held", free in ms, ms since the latest grant, waiters, now}: the mode does not wait
--        {"full", the same}: the queue has its greatest number of waiters
--        {"ended"}: the attempt's lease has ended or was downgraded, or the attempt was cancelled
--        {"kind", kind, capacity, 1} | {"newer", 1}: the name is refused (lib/lock.lua)
--
-- One step, because holders, queue, the next fencing token and the grant must belong to the same state.
--
-- The next line says which replies wait for replicas, if the store has `acks` (../commands/acknowledged.ts).
--@acknowledged granted
local Acquire = require('locks.acquire')
local FastPath = require('locks.fast-path')
local Notifications = require('locks.notifications')

local granted = FastPath.acquire(unpack(ARGV))
if granted then return granted end

local reply, refusal = Acquire.run(unpack(ARGV))
return refusal or Notifications.mark_if_muted(reply)
