-- What only the keys of `once` need.

local Once = {}

-- The user may have no right to the channel. Waiters then find the result by polling.
function Once.notify_waiters(channel)
  redis.pcall('PUBLISH', channel, 'ask')
end

return Once
