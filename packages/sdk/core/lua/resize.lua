-- Changes a semaphore's capacity, which then limits all callers regardless of the capacity they pass.
-- Existing leases are kept. After a decrease, new callers wait until enough permits are released.
--
-- KEYS   the lock's five keys (lib/lock.lua)
-- ARGV   1 kind
--        2 capacity
--        3 call ID, so that a retry doesn't undo a later call
-- reply  the capacity | {"kind", kind, capacity, 1} | {"newer", 1}
--
-- Atomic because it also grants the lock to waiters that now fit.
--@acknowledged resized
local Clock = require('locks.server-clock')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Lock = require('locks.lock')
local Recent = require('locks.recent-attempts')

local kind, capacity, call_id = ARGV[1], tonumber(ARGV[2]), ARGV[3]
-- To detect retries, the call ID is added to `record.broken`, which also lists attempt IDs. The "=" prefix
-- keeps them apart, because no attempt ID starts with "=".
local call_mark = '=' .. call_id

local lock, rejection = Lock.read_as(Lock.keys(1), kind, capacity)
if not lock then return rejection end
local record = lock.record
if Recent.has(record.broken, call_mark) then return record.capacity end

record.broken = Recent.add(record.broken, call_mark)
record.capacity = capacity
record.resized_at = Clock.now()
Handover.catch_up(lock)
Commit.run(lock)
return capacity
