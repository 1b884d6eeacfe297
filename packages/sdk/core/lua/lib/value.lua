-- The string that `update` changes. Its client gets a digest with the value, and sends it back with the
-- write. Unlike the value, a digest is short, and arrives unchanged even if the value is not UTF-8.
local Value = {}

-- An empty digest stands for a missing key.
function Value.digest(value)
  if value then return redis.sha1hex(value) end
  return ''
end

-- Returns {"found", value, digest} | {"missing"} | {"other-type"}.
function Value.read(key)
  local value = redis.pcall('GET', key)
  -- An error. Raising it would hide from the client what has become of its lease.
  if type(value) == 'table' then return { 'other-type' } end
  if value then return { 'found', value, Value.digest(value) } end
  return { 'missing' }
end

return Value
