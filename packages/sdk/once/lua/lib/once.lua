-- Helpers specific to `once` keys.

local Once = {}

-- Ignores errors, because the Redis user may lack permission to publish. Waiters then poll for the result.
function Once.notify_waiters(channel)
  redis.pcall('PUBLISH', channel, 'ask')
end

return Once
