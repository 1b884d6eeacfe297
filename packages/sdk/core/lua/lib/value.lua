-- Reads the string that `update` modifies. The client receives the value and its digest. When the client
-- writes, it identifies the value it read by sending only the digest, which is short.
local Utf8Check = require('locks.utf8-check')

local Value = {}

function Value.digest(value)
  if value then return redis.sha1hex(value) end
  return ''
end

-- Returns {"found", value, digest, its measure (utf8-check.lua)} | {"missing"} | {"other-type"}.
function Value.read(key)
  local value = redis.pcall('GET', key)
  -- GET failed. Return a status, because raising the error would keep the client from learning whether it
  -- has the lease.
  if type(value) == 'table' then return { 'other-type' } end
  if value then return { 'found', value, Value.digest(value), { Utf8Check.measure(value) } } end
  return { 'missing' }
end

return Value
