-- The caller's own commands: the reads or the writes of a transaction.
--
-- In ARGV, each command begins with its shape, which has a letter for each of its words. "k" stands for the
-- next of KEYS, "a" for the next of ARGV. So HGET cart:1 total is "aka", "HGET", "total", with cart:1 in
-- KEYS, where a cluster, key locking and a client's key prefix expect it.
local Batch = {}

-- Returns the commands that begin at these positions of KEYS and ARGV, each as a list of words.
function Batch.decode(key_at, argument_at)
  local commands = {}
  while argument_at <= #ARGV do
    local shape, words = ARGV[argument_at], {}
    argument_at = argument_at + 1
    for letter in string.gmatch(shape, '.') do
      if letter == 'k' then
        table.insert(words, KEYS[key_at])
        key_at = key_at + 1
      else
        table.insert(words, ARGV[argument_at])
        argument_at = argument_at + 1
      end
    end
    table.insert(commands, words)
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
