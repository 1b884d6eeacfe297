-- Records a job attempt's outcome and releases its lease.
--
-- KEYS  the lock's five keys, then finish.lua's four
-- ARGV  1 to 3   the lease's attempt ID, owner, and fencing token
--       4 to 13  as in finish.lua
-- reply {1 if the lease was released, now or by an earlier execution, else 0;
--       "recorded" | "stale" | "newer", as in finish.lua}
--
-- Combined to save a round trip. Records are written first because the next holder must see them.
--@acknowledged recordedWithRelease
local FastPath = require('locks.uncontended-mutex-path')
local Finish = require('jobs.finish-attempt')
local Form = require('locks.delimited')
local Lock = require('locks.lock')
local Notifications = require('locks.waiter-notifications')
local Release = require('locks.release')

local lease = { attempt = ARGV[1], owner = ARGV[2], fence = tonumber(ARGV[3]) }
local args = Finish.decode_args(unpack(ARGV, 4))

local finish_status = Finish.run(args, unpack(KEYS, 6))[1]

local mutex = FastPath.find_own(lease)
if mutex then
  FastPath.release(mutex)
  return { 1, finish_status }
end

-- nil if the key does not hold a lock that this version can read.
local lock = Lock.read(Lock.keys(1))
local is_released = lock ~= nil and Release.run(lock, lease)
return Notifications.mark_if_muted({ Form.flag(is_released), finish_status })
