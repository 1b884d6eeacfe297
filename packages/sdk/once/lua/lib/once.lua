-- What only the keys of `once` need.
local Form = require('locks.form')

local Once = {}

-- The value of a task's `begun_by`. It includes the fencing token because begin-once.lua starts attempts
-- without changing `begun_by`: the old value then no longer matches the task's token.
function Once.encode_begun_by(call_id, fence)
  return call_id .. ' ' .. Form.digits(fence)
end

-- Whether the task's running attempt was begun by this call.
function Once.is_running_for(task, call_id)
  return task.state == 'running' and task.begun_by == Once.encode_begun_by(call_id, task.fence)
end

-- The user may have no right to the channel. Waiters then find the result by polling.
function Once.notify_waiters(channel)
  redis.pcall('PUBLISH', channel, 'ask')
end

return Once
