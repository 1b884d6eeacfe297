-- Cancels the attempt that a delivery may have begun with acquire-and-begin-job.lua, although its function
-- never ran. The call has no reply, so it does not know the fencing token that finish.lua needs.
--
-- KEYS  those of finish.lua
-- ARGV  1 the id of the call  2 keepForMs  3 lockAtMostForMs
-- reply 1
--
-- One step, since another attempt could start between two.
local Calls = require('jobs.calls')
local Finish = require('jobs.finish')
local Job = require('jobs.job')
local Task = require('runs.task')

local call_id = ARGV[1]
local ttl_ms = Task.running_ttl_ms(tonumber(ARGV[2]), tonumber(ARGV[3]))

local task = Task.read(KEYS[1])
if not task or task.state == 'succeeded' then return 1 end
if Task.is_running_for(task, call_id) then
  local attempt = { fence = task.fence, round = task.round }
  Finish.withdraw(attempt, task, Job.read(unpack(KEYS, 2)), ttl_ms)
elseif not Calls.is_over(task, call_id) then
  -- Its request may still be on the way.
  Calls.give_up(task, call_id, ttl_ms)
end
return 1
