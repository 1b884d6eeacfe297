-- What only the keys of `once` need.
local Form = require('locks.form')

local Once = {}

-- Names a call and its lease. Other scripts begin attempts without changing the task's `begun_by`, but with
-- another fencing token, so that the name no longer fits.
function Once.name_start(call_id, fence)
  return call_id .. ' ' .. Form.digits(fence)
end

-- Whether the task's running attempt was begun by this call.
function Once.is_running_for(task, call_id)
  return task.state == 'running' and task.begun_by == Once.name_start(call_id, task.fence)
end

-- The user may have no right to the channel. Waiters then find the result by polling.
function Once.notify_waiters(channel)
  redis.pcall('PUBLISH', channel, 'ask')
end

return Once
