-- Returns the records of tasks.
--
-- KEYS  the tasks, at most 50
-- ARGV  1 "1" to include results
-- reply {now, task, ...}, where a task is
--       {state, attempts, start time, end time, deadline, "1" if the result is stored, error, result,
--       fencing token, round, lock}
--       | {}: there is no record
--       | {"newer"}: the record has a later version's format
--
-- One step, so that all records are of the same moment.
local Clock = require('locks.clock')
local Form = require('locks.form')
local Task = require('jobs.task')

local with_results = ARGV[1] == '1'

local function describe_task(task)
  if not task then return { 'newer' } end
  if not task.state then return {} end
  local result = ''
  if with_results then result = task.result or '' end
  return {
    task.state,
    task.attempts,
    task.started_at or '',
    task.ended_at or '',
    task.deadline or '',
    Form.digits(task.result_stored or 0),
    task.error or '',
    result,
    Form.digits(task.fence),
    task.round,
    task.lock or '',
  }
end

local reply = { Clock.now() }
for _, key in ipairs(KEYS) do
  table.insert(reply, describe_task(Task.read(key)))
end
return reply
