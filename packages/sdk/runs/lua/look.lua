-- Returns task records.
--
-- KEYS  the tasks, at most 50
-- ARGV  1 "1" to include results
--       2 "1" to include each record's expiration time, which costs a command
-- reply {now, task, ...}, where a task is
--       {state, attempts, start time, end time, deadline, "1" if the result is stored, error, result,
--       fencing token, round, lock, the result's types, fingerprint,
--       the number of the attempt whose result is only shared, or 0, expiration time}
--       | {}: there is no record
--       | {"newer"}: the record uses a newer format
--
-- Runs atomically so the records form a consistent snapshot.
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')
local Task = require('runs.task-record')

local with_results = ARGV[1] == '1'
local with_expiry = ARGV[2] == '1'

local function describe_task(task)
  if not task then return { 'newer' } end
  if not task.state then return {} end
  local result, result_types = '', ''
  if with_results then
    result, result_types = task.result or '', Task.types_of_result(task)
  end
  local shared_attempt = 0
  if Task.has_shared_result(task) then shared_attempt = task.shared_attempt end
  local expires_at = ''
  if with_expiry then expires_at = Clock.now() + redis.call('PTTL', task.key) end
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
    result_types,
    task.fingerprint or '',
    shared_attempt,
    expires_at,
  }
end

local reply = { Clock.now() }
for _, key in ipairs(KEYS) do
  table.insert(reply, describe_task(Task.read(key)))
end
return reply
