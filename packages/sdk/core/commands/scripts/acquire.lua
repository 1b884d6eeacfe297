-- Takes the lock if it has room and nobody waits; otherwise joins the queue, or stays in it. If the attempt
-- holds the lock already, this confirms its lease. lib/acquire.lua has the steps.
--
-- KEYS   the five keys of the name (lib/lock.lua)
-- ARGV   1 kind
--        2 capacity, as this caller counts
--        3 queue entry (lib/waiter.lua)
--        4 "try": do not wait | "wait": in turn | "barge-try", "barge": the same, but ahead of the queue
--          if there is room | "barge-steal": end all leases and take the lock
--        5 the most waiters; 0 for no limit
-- reply  {"granted", fence, remaining ms, owner, now}
--        {"queued", free in ms, ms since the latest grant, position, now}
--        {"held" or "full", free in ms, ms since the latest grant, waiters, now}
--        {"ended"} | {"kind", kind, capacity, 1} | {"newer", 1}
--
-- One step, because holders, queue, the next fencing token and the grant must belong to the same state.
--@acknowledged granted
local Acquire = require('locks.acquire')
local Lock = require('locks.lock')
local Notifications = require('locks.notifications')

local request = Acquire.request(unpack(ARGV))

local lock, refusal = Lock.read(Lock.keys(1), request.kind, request.capacity)
if not lock then return refusal end
return Notifications.mark_if_muted(Acquire.run(lock, request))
