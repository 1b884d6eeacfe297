-- Cancels an attempt that acquire-and-begin-job.lua may have started, but whose function never ran. The
-- caller got no reply, so it doesn't know the fencing token that finish.lua needs.
--
-- KEYS  same as finish.lua
-- ARGV  1 call ID
--       2 keepForMs
--       3 lockAtMostForMs
-- reply 1
--
-- Must be atomic, or another attempt could start midway.
local Calls = require('jobs.recent-start-calls')
local Finish = require('jobs.finish-attempt')
local Job = require('jobs.job-record')
local Task = require('runs.task-record')

local call_id = ARGV[1]
local ttl_ms = Task.running_ttl_ms(tonumber(ARGV[2]), tonumber(ARGV[3]))

local task = Task.read(KEYS[1])
if not task or task.state == 'succeeded' then return 1 end
if Task.is_running_for(task, call_id) then
  local attempt = { fence = task.fence, round = task.round }
  Finish.withdraw(attempt, task, Job.read(unpack(KEYS, 2)), ttl_ms)
elseif not Calls.is_over(task, call_id) then
  -- The start request may still be in flight. Record that the call gave up, so the request is rejected if it
  -- arrives.
  Calls.give_up(task, call_id, ttl_ms)
end
return 1
