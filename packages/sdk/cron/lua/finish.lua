-- Records a job attempt's outcome, or withdraws an attempt that never ran.
--
-- KEYS  1 task  2 job  3 run order  4 runs
-- ARGV  see `Finish.decode_args` in lib/finish-attempt.lua, which contains the implementation
-- reply {"recorded", now}
--       | {"stale", now}: a later attempt has started, or another one has succeeded
--       | {"newer", now}: the task record uses a newer format
--
-- Atomic so that an attempt can't overwrite a later one.
--@acknowledged recorded
local Finish = require('jobs.finish-attempt')

local args = Finish.decode_args(unpack(ARGV))

return Finish.run(args, unpack(KEYS))
