-- Helpers specific to `once` keys.

local Once = {}

-- The Redis user may lack permission for the channel. Waiters then find the result by polling.
function Once.notify_waiters(channel)
  redis.pcall('PUBLISH', channel, 'ask')
end

return Once
