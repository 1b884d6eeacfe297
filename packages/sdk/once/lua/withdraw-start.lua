-- Cancels the attempt that a call of `once` may have begun with acquire-and-begin.lua, although its function
-- never ran. The call has no reply, so it does not know the fencing token that finish-once.lua needs.
--
-- KEYS  1 the task
-- ARGV  1 the id of the call
-- reply 1
--
-- One step, since another attempt could start between two. Token and round stay, so that a delayed request
-- is refused as stale.
local Task = require('runs.task')

local call_id = ARGV[1]

local task = Task.read(KEYS[1])
if task and Task.is_running_for(task, call_id) then
  local state, attempts = Task.without_latest_attempt(task)
  Task.write(task, { state = state, attempts = attempts })
end
return 1
