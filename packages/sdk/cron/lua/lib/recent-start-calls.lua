-- Tracks, for each task, the recent calls that tried to acquire the lock and start an attempt in one
-- request. A delayed start request is normally recognized as stale by its fencing token, but this combined
-- request has no token yet. Without this tracking, a delayed one could use up an attempt that nobody runs.
local Recent = require('locks.recent-attempts')
local Task = require('runs.task-record')
local Ttl = require('runs.ttl')

local Calls = {}

function Calls.add_start(task, attempt, call_id)
  attempt.begun_by = Task.encode_begun_by(call_id, attempt.fence)
  attempt.calls = Recent.add(task.calls or Recent.EMPTY, call_id)
end

-- Records that a call ended without an attempt. Keeps the task for at least `ttl_ms`.
function Calls.give_up(task, call_id, ttl_ms)
  Ttl.ensure(task.key, Ttl.HASH, ttl_ms)
  Task.write(task, { state = task.state or 'idle', calls = Recent.add(task.calls or Recent.EMPTY, call_id) })
end

function Calls.is_over(task, call_id)
  return Recent.has(task.calls or Recent.EMPTY, call_id) and not Task.is_running_for(task, call_id)
end

return Calls
