-- Cancels an attempt that acquire-and-begin.lua may have started but whose function never ran. The caller
-- got no reply, so it lacks the fencing token that finish-once.lua needs.
--
-- KEYS  1 the task
-- ARGV  1 the call ID
-- reply 1
--
-- Atomic because another attempt could start between the check and the write. The record keeps its fencing
-- token and round, so a delayed request for the canceled attempt is rejected as stale.
local Task = require('runs.task-record')

local call_id = ARGV[1]

local task = Task.read(KEYS[1])
if task and Task.is_running_for(task, call_id) then
  local state, attempts = Task.without_latest_attempt(task)
  Task.write(task, { state = state, attempts = attempts })
end
return 1
