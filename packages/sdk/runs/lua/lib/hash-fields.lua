-- Reads and writes task and job records. Each is a hash described by a list of fields.
--
-- A record's `format` is 1 if missing. Newer versions may add fields, which this version preserves. If they
-- change what a field or key means, they increment the format, and this version leaves the record alone.
local Form = require('locks.delimited')
local Reply = require('locks.pcall-reply')

local Hash = {}

local HASH_FORMAT = 1

-- `name` is the field's name in scripts, and `stored_as` is its name in the hash.
function Hash.text(name, stored_as)
  return { name = name, stored_as = stored_as }
end

function Hash.number(name, stored_as, default)
  return { name = name, stored_as = stored_as, is_number = true, default = default }
end

local function decode_field(field, text)
  if not text then return field.default end
  if field.is_number then return tonumber(text) end
  return text
end

local function encode_field(field, value)
  if field.is_number then return Form.digits(value) end
  return value
end

local function decode(fields, texts)
  local record = {}
  for i, field in ipairs(fields) do
    record[field.name] = decode_field(field, texts[i])
  end
  return record
end

function Hash.blank(fields)
  return decode(fields, {})
end

-- Returns the record, or nil if a newer version wrote it. A missing key yields default values.
function Hash.read(key, fields)
  local names = {}
  for i, field in ipairs(fields) do
    names[i] = field.stored_as
  end
  local values = redis.pcall('HMGET', key, 'format', unpack(names))
  -- On success, HMGET returns a list with false for missing fields.
  if type(values) ~= 'table' or values[1] == nil then
    if Reply.has_code(values, 'WRONGTYPE') then return nil end
    -- Other errors must reach the client. Rerunning the command with `call` raises them unchanged.
    values = redis.call('HMGET', key, 'format', unpack(names))
  end
  local format = values[1]
  if format and tonumber(format) ~= HASH_FORMAT then return nil end
  return decode(fields, { unpack(values, 2) })
end

-- Must stay a single command, because a script can be terminated between commands (see task-record.lua).
function Hash.write(key, fields, changes)
  local names_and_values = {}
  for _, field in ipairs(fields) do
    local value = changes[field.name]
    if value ~= nil then
      table.insert(names_and_values, field.stored_as)
      table.insert(names_and_values, encode_field(field, value))
    end
  end
  if #names_and_values > 0 then redis.call('HSET', key, unpack(names_and_values)) end
end

-- `is_deleted` is a set keyed by each field's `name`.
function Hash.delete(key, fields, is_deleted)
  local names = {}
  for _, field in ipairs(fields) do
    if is_deleted[field.name] then table.insert(names, field.stored_as) end
  end
  redis.call('HDEL', key, unpack(names))
end

return Hash
