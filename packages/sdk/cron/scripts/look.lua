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
--@include values, ttl, hash, task
local with_results = ARGV[1] == '1'

local function describe_task(task)
  if not task then
    return { 'newer' }
  end
  if not task.state then
    return {}
  end
  return {
    task.state,
    task.attempts,
    task.started_at or '',
    task.ended_at or '',
    task.deadline or '',
    whole(task.result_stored or 0),
    task.error or '',
    with_results and task.result or '',
    whole(task.fence),
    task.round,
    task.lock or '',
  }
end

local reply = { server_time() }
for _, key in ipairs(KEYS) do
  table.insert(reply, describe_task(read_task(key)))
end
return reply
