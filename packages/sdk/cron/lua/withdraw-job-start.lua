-- Cancels an attempt that acquire-and-begin-job.lua may have started, but whose function never ran. The
-- caller got no reply, so it doesn't know the fencing token that finish.lua needs.
--
-- KEYS  same as acquire-and-begin-job.lua
-- ARGV  1 to 5  as in the locks' acquire.lua
--       6       call ID
--       7       keepForMs
--       8       lockAtMostForMs
-- reply 1
--
-- Also cancels the lock attempt. The records are written first, or the next holder would mistake the attempt
-- for a crash.
local Calls = require('jobs.recent-start-calls')
local Cancel = require('locks.cancel')
local Finish = require('jobs.finish-attempt')
local Job = require('jobs.job-record')
local Task = require('runs.task-record')

local call_id = ARGV[6]
local ttl_ms = Task.running_ttl_ms(tonumber(ARGV[7]), tonumber(ARGV[8]))

local task = Task.read(KEYS[6])
if task and task.state ~= 'succeeded' then
  if Task.is_running_for(task, call_id) then
    local attempt = { fence = task.fence, round = task.round }
    Finish.withdraw(attempt, task, Job.read(unpack(KEYS, 7, 9)), ttl_ms)
  elseif not Calls.is_over(task, call_id) then
    -- The start request may still be in flight. Record that the call gave up, so the request is rejected if
    -- it arrives.
    Calls.give_up(task, call_id, ttl_ms)
  end
end
Cancel.run(1)
return 1
