-- Starts an attempt at an occurrence under a lease of its lock, or returns why it cannot. A call that did not
-- get the lock also runs this script, to learn whether it should wait.
--
-- KEYS  1 the task  2 the job  3 the order of its runs  4 its runs
-- ARGV  see `Begin.decode_args` in lib/begin.lua, which has the steps
-- reply {"began", now, attempt, previous scheduled time or "", 1 if the job must be added to the job list,
--       1 if an earlier attempt was cut off}
--       | {"succeeded", now, attempt, end time, 1 if the result is stored, result, its types}
--       | {"running", now, latest end time}
--       | {"soon", now, earliest start time}
--       | {"exhausted", now, attempts, error}
--       | {"busy", now, when to deliver it again, or "" if the call waits for the lock}
--       | {"stale", now}: a later attempt has started
--       | {"mismatch", now}: the task has another fingerprint
--       | {"newer", now}: a record has a later version's format
--
-- One step, so that only one of two concurrent calls starts an attempt. A call that ends here is added to the
-- job's history in the same step.
--@acknowledged began
local Begin = require('jobs.begin')

local args = Begin.decode_args(unpack(ARGV))

local call, refusal = Begin.read(args, unpack(KEYS))
return refusal or Begin.answer(call)
