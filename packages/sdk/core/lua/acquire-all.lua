-- Acquires multiple mutexes if all are free and have no waiters; otherwise acquires none. They share one
-- fencing token, so the next acquisition of any of them gets a higher token.
--
-- KEYS   five keys per lock (lib/lock.lua), then the attempt's cancellation keys (lib/ended-attempts.lua)
-- ARGV   1 queue entry (lib/waiter.lua), the same for all locks
-- reply  {"granted", remaining ms, owner, now, each lock's fence ...}
--        {"held", index of the held lock, free in ms, ms since its latest grant, now}
--        {"ended"} | {"kind", kind, capacity, index} | {"newer", index}
--
-- Atomic because the all-or-nothing decision needs a consistent view of every lock. If the script is
-- interrupted, a retry acquires the rest, and a cancellation releases what was acquired.
--@acknowledged granted
local AcquireAll = require('locks.acquire-all')
local Lock = require('locks.lock')

return AcquireAll.run(Lock.count(), ARGV[1])
