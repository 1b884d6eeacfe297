-- Helpers specific to `once` keys.

local Once = {}

-- "ask" tells every waiter to poll now (wake-up-stream.ts). Ignores errors, because the Redis user may lack
-- permission to publish. Waiters then find the result on their next scheduled poll.
function Once.notify_waiters(channel)
  redis.pcall('PUBLISH', channel, 'ask')
end

return Once
