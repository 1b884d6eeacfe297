-- The caller's own commands: the reads or the writes of a transaction.
--
-- In ARGV, each command is its shape and then its words. The shape has a letter for each word: "a" for an
-- argument, "k" for a key. The word of a key is empty, and stands for the next of KEYS, where a cluster, key
-- locking and a client's key prefix expect it. So HGET cart:1 total is "aka", "HGET", "", "total", with
-- cart:1 in KEYS.
local Text = require('locks.text')

local Batch = {}

-- Lua rounds the greatest integers of Redis up to 2^63, which a reply would show as negative. This is the
-- next number below that.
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

-- Returns the commands that begin at these positions of KEYS and ARGV, each as a list of words.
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

-- Runs the commands until one fails. Returns {"done", their replies} | {"failed", its number, its error}.
function Batch.run(commands)
  local replies = {}
  for i, words in ipairs(commands) do
    -- Raising an error would hide from the client what has become of its lease.
    local reply = redis.pcall(unpack(words))
    if type(reply) == 'table' and reply.err then return { 'failed', i, reply.err } end
    if type(reply) == 'table' and reply.ok then reply = reply.ok end
    -- A nil would end the list.
    replies[i] = keep_sign(reply) or false
  end
  return { 'done', replies }
end

-- Like Batch.run. After the replies, it adds the measure of each (text.lua).
function Batch.read(commands)
  local result = Batch.run(commands)
  if result[1] == 'failed' then return result end
  local measures = {}
  for i, reply in ipairs(result[2]) do
    measures[i] = { Text.measure(reply) }
  end
  return { 'done', result[2], measures }
end

return Batch
