-- Runs the caller's own commands: a transaction's reads or writes.
--
-- In ARGV, each command is a shape followed by its words. The shape has one letter per word: "a" for an
-- argument, "k" for a key. Keys are passed in KEYS, because clusters, key locking, and client key prefixes
-- expect them there. In ARGV, an empty string stands in for each key and refers to the next entry in KEYS.
-- For example, HGET cart:1 total becomes "aka", "HGET", "", "total", with cart:1 in KEYS.
local Utf8Check = require('locks.utf8-check')

local Batch = {}

-- Lua rounds the largest Redis integers up to 2^63, which overflows to a negative number in a reply. Cap
-- them at this value, the largest number below 2^63 that Lua can represent.
local MAX_INTEGER = 2 ^ 63 - 1024

local function keep_sign(reply)
  if type(reply) == 'number' then return math.min(reply, MAX_INTEGER) end
  if type(reply) == 'table' then
    for i, item in ipairs(reply) do
      reply[i] = keep_sign(item)
    end
  end
  return reply
end

function Batch.decode(key_at, shape_at)
  local commands = {}
  while shape_at <= #ARGV do
    local shape = ARGV[shape_at]
    local words = { unpack(ARGV, shape_at + 1, shape_at + #shape) }
    for position in string.gmatch(shape, '()k') do
      words[position] = KEYS[key_at]
      key_at = key_at + 1
    end
    table.insert(commands, words)
    shape_at = shape_at + #shape + 1
  end
  return commands
end

-- Returns {"done", replies} | {"failed", command number, error}.
function Batch.run(commands)
  local replies = {}
  for i, words in ipairs(commands) do
    -- Use pcall, because raising an error would leave the client unsure what happened to its lease.
    local reply = redis.pcall(unpack(words))
    if type(reply) == 'table' and reply.err then return { 'failed', i, reply.err } end
    if type(reply) == 'table' and reply.ok then reply = reply.ok end
    -- A nil would truncate the list.
    replies[i] = keep_sign(reply) or false
  end
  return { 'done', replies }
end

-- Like Batch.run, but also returns Utf8Check.measure of each reply (utf8-check.lua).
function Batch.read(commands)
  local result = Batch.run(commands)
  if result[1] == 'failed' then return result end
  local measures = {}
  for i, reply in ipairs(result[2]) do
    measures[i] = { Utf8Check.measure(reply) }
  end
  return { 'done', result[2], measures }
end

return Batch
