-- A request that begins with the grant has no fencing token yet that would show it to be late. It could start
-- an attempt that nobody runs, and that counts. So a task lists the latest calls that have sent one.
local Recent = require('locks.recent')
local Task = require('runs.task')
local Ttl = require('runs.ttl')

local Calls = {}

-- Adds the call to the fields of the attempt that it starts.
function Calls.add_start(task, attempt, call_id)
  attempt.begun_by = Task.encode_begun_by(call_id, attempt.fence)
  attempt.calls = Recent.add(task.calls or Recent.EMPTY, call_id)
end

-- Commits that a call has ended without an attempt. The task is kept for at least `ttl_ms`.
function Calls.give_up(task, call_id, ttl_ms)
  Ttl.ensure(task.key, Ttl.HASH, ttl_ms)
  Task.write(task, { state = task.state or 'idle', calls = Recent.add(task.calls or Recent.EMPTY, call_id) })
end

-- Whether the call has given up, or its attempt has ended.
function Calls.is_over(task, call_id)
  return Recent.has(task.calls or Recent.EMPTY, call_id) and not Task.is_running_for(task, call_id)
end

return Calls
