-- Reads, writes, or deletes a key, unless it's already been read or written with a higher fencing token.
--
-- KEYS   1 the key
--        2 its fence record
-- ARGV   1 fence
--        2 writer
--        3 the writer's sequence number
--        4 TTL of the fence record in ms
--        5 "get" | "set" | "delete"
--        6 value
--        7 TTL of the value in ms; 0 for none
-- reply  the key's highest fencing token; the write succeeded if this equals the given token
--        {"found", value or nil, its measure (lib/utf8-check.lua)}: a successful "get"
--        {"kind"}: the fence record is malformed
--
-- The fence record, "fence writer:number ...", lists the writers using this token, newest first, each with
-- its latest sequence number. This detects retries, so they can't undo a later write by the same writer.
--
-- Atomic because a caller with a higher token could otherwise write between the check and the write.
--@acknowledged guarded
local Form = require('locks.delimited')
local Utf8Check = require('locks.utf8-check')

local key, fence_key = KEYS[1], KEYS[2]
local fence, writer, write_number, fence_ttl_ms = tonumber(ARGV[1]), ARGV[2], tonumber(ARGV[3]), ARGV[4]
local action, value, value_ttl_ms = ARGV[5], ARGV[6], ARGV[7]

local MAX_WRITERS = 16

local function decode(text)
  local digits, list = string.match(text, '^(%d+)(.*)$')
  if not digits then return nil end
  local record = { fence = tonumber(digits), writes = {} }
  for name, number in string.gmatch(list, ' (%S+):(%d+)') do
    table.insert(record.writes, { writer = name, number = tonumber(number) })
  end
  return record
end

local function encode(record)
  local parts = { Form.digits(record.fence) }
  for _, write in ipairs(record.writes) do
    table.insert(parts, write.writer .. ':' .. Form.digits(write.number))
  end
  return table.concat(parts, ' ')
end

local function save(record)
  redis.call('SET', fence_key, encode(record), 'PX', fence_ttl_ms)
end

local function is_repetition(record)
  for _, write in ipairs(record.writes) do
    if write.writer == writer and write.number >= write_number then return true end
  end
  return false
end

local function with_this_write(record)
  local writes = { { writer = writer, number = write_number } }
  for _, write in ipairs(record.writes) do
    if write.writer ~= writer and #writes < MAX_WRITERS then table.insert(writes, write) end
  end
  return { fence = fence, writes = writes }
end

local function change_value()
  if action == 'delete' then
    redis.call('DEL', key)
  elseif value_ttl_ms == '0' then
    redis.call('SET', key, value)
  else
    redis.call('SET', key, value, 'PX', value_ttl_ms)
  end
end

-- Fail before writing anything if the key isn't a string.
redis.call('STRLEN', key)
local record = decode(redis.call('GET', fence_key) or '0')
if not record then return { 'kind' } end
if record.fence > fence then return record.fence end

-- The script can be interrupted, so the order of these writes matters:
-- 1. Save the token first, so that a caller with a lower token can't overwrite the new value.
-- 2. Write the value.
-- 3. Save the sequence number last, so that a retry of an interrupted script still writes the value.
if record.fence < fence then
  record = { fence = fence, writes = {} }
  save(record)
end
if action == 'get' then
  local found = redis.call('GET', key)
  return { 'found', found, { Utf8Check.measure(found) } }
end
if not is_repetition(record) then
  change_value()
  save(with_this_write(record))
end
return fence
