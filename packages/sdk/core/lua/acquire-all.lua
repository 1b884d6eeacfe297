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
local AcquireAll = require('locks.acquire-all')
local Lock = require('locks.lock')

return AcquireAll.run(Lock.count(), ARGV[1])
