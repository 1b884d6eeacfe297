-- The string that `update` changes. Its client gets a digest with the value, and sends it back with the
-- write, since a digest is short.
local Text = require('locks.text')

local Value = {}

-- An empty digest stands for a missing key.
function Value.digest(value)
  if value then return redis.sha1hex(value) end
  return ''
end

-- Returns {"found", value, digest, its measure (text.lua)} | {"missing"} | {"other-type"}.
function Value.read(key)
  local value = redis.pcall('GET', key)
  -- An error. Raising it would hide from the client what has become of its lease.
  if type(value) == 'table' then return { 'other-type' } end
  if value then return { 'found', value, Value.digest(value), { Text.measure(value) } } end
  return { 'missing' }
end

return Value
