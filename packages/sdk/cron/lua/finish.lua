-- Records the end of a job's attempt, or withdraws one that never ran.
--
-- KEYS  1 the task  2 the job  3 the order of its runs  4 its runs
-- ARGV  see `Finish.decode_args` in lib/finish.lua, which has the steps
-- reply {"recorded", now}
--       | {"stale", now}: a later attempt has started, or another one has succeeded
--       | {"newer", now}: the task's record has a later version's format
--
-- One step, so that an attempt cannot overwrite a later one.
--@acknowledged recorded
local Finish = require('jobs.finish')

local args = Finish.decode_args(unpack(ARGV))

return Finish.run(args, unpack(KEYS))
