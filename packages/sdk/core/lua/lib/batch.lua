-- The caller's own commands: the reads or the writes of a transaction.
--
-- In ARGV, each command is its shape and then its words. The shape has a letter for each word: "a" for an
-- argument, "k" for a key. The word of a key is empty, and stands for the next of KEYS, where a cluster, key
-- locking and a client's key prefix expect it. So HGET cart:1 total is "aka", "HGET", "", "total", with
-- cart:1 in KEYS.
local Batch = {}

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
    replies[i] = reply or false
  end
  return { 'done', replies }
end

return Batch
