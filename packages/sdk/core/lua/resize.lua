-- Changes the capacity of a semaphore. From then on it limits all callers, whatever number they pass.
-- Current leases stay; with fewer permits, new ones wait until enough are released.
--
-- KEYS   the five keys of the name (lib/lock.lua)
-- ARGV   1 kind  2 capacity  3 an id of this call, so that a repetition does not undo a later call
-- reply  the capacity | {"kind", kind, capacity, 1} | {"newer", 1}
--
-- One step, because it also grants the lock to the waiters that now fit.
--@acknowledged resized
local Clock = require('locks.clock')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Lock = require('locks.lock')
local Recent = require('locks.recent')

local kind, capacity, call_id = ARGV[1], tonumber(ARGV[2]), ARGV[3]
-- The call is remembered among the broken attempts, none of which begins with "=".
local call_mark = '=' .. call_id

local lock, refusal = Lock.read_as(Lock.keys(1), kind, capacity)
if not lock then return refusal end
local record = lock.record
if Recent.has(record.broken, call_mark) then return record.capacity end

record.broken = Recent.add(record.broken, call_mark)
record.capacity = capacity
record.resized_at = Clock.now()
Handover.catch_up(lock)
Commit.run(lock)
return capacity
