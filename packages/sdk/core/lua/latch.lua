-- Counts a latch down, or reads it. At zero it opens, once, and stays open until it is forgotten.
--
-- KEYS   1 the record; the other keys of the name are not used
-- ARGV   1 count  2 TTL in ms; 0 to leave it as it is  3 attempt; "" to read  4 by how much  5 channel
-- reply  the remaining count, 0 when it is open; a repeated attempt gets its first reply
--        {"kind", kind, capacity}
--
-- The record is a hash, which the scripts of locks refuse, as this one refuses their strings. Its fields are
-- "count", "left", "keep" (its TTL), and "+<attempt>" for each attempt that has counted: its reply.
-- The TTL starts again with every count and every read of a waiter, until the latch opens.
--
-- One step, because a repetition must find its attempt, and only one attempt may be the last.
--@acknowledged counted
local NewKey = require('locks.new-key')
local Record = require('locks.record')

local key = KEYS[1]
local count, ttl_ms, attempt = tonumber(ARGV[1]), tonumber(ARGV[2]), ARGV[3]
local amount, channel = tonumber(ARGV[4]), ARGV[5]
local attempt_field = '+' .. attempt

local NOT_A_LATCH = { 'kind', '', 0 }
local NEW_LATCH = { is_new = true, count = count, left = count, ttl_ms = 0 }

-- For a key that is not a hash.
local function read_other_type()
  local text = redis.pcall('GET', key)
  if type(text) ~= 'string' then return nil, NOT_A_LATCH end
  local record = Record.decode(text)
  if not record then return nil, NOT_A_LATCH end
  if record.kind ~= 'unused' then return nil, { 'kind', record.kind, record.capacity } end
  -- Nobody has used the name. The record only remembers a force-release that found nothing.
  redis.call('DEL', key)
  return NEW_LATCH
end

-- Returns the latch, or nil and the reply that refuses the name.
local function read_latch()
  local values = redis.pcall('HMGET', key, 'count', 'left', 'keep', attempt_field)
  if type(values) ~= 'table' or values.err then return read_other_type() end
  local stored_count, left, keep, first_reply = unpack(values)
  if stored_count and left and keep then
    local latch = { count = tonumber(stored_count), left = tonumber(left), ttl_ms = tonumber(keep) }
    if first_reply then latch.first_reply = tonumber(first_reply) end
    return latch
  end
  -- Any other hash is foreign, unless a stopped script has just created it.
  if redis.call('EXISTS', key) == 1 and not NewKey.has_placeholder(key) then return nil, NOT_A_LATCH end
  return NEW_LATCH
end

local function count_down(latch)
  if latch.first_reply then return latch.first_reply end
  if latch.left == 0 then return 0 end
  local left, keep = math.max(latch.left - amount, 0), math.max(ttl_ms, latch.ttl_ms)
  local fields = { 'count', count, 'left', left, 'keep', keep, attempt_field, left }
  if latch.is_new then
    NewKey.hset(key, keep, unpack(fields))
  else
    -- The TTL first: the repetition of a script that was stopped after HSET would not set it.
    redis.call('PEXPIRE', key, keep)
    redis.call('HSET', key, unpack(fields))
  end
  return left
end

local function keep_alive(latch)
  if latch.is_new or latch.left == 0 or ttl_ms == 0 then return end
  if ttl_ms > latch.ttl_ms then redis.call('HSET', key, 'keep', ttl_ms) end
  redis.call('PEXPIRE', key, math.max(ttl_ms, latch.ttl_ms))
end

local latch, refusal = read_latch()
if not latch then return refusal end
if latch.count ~= count then return { 'kind', 'latch', latch.count } end

if attempt == '' then
  keep_alive(latch)
  return latch.left
end
local left = count_down(latch)
-- Also for a repetition, whose first execution may have been stopped before this.
if left == 0 then redis.pcall('PUBLISH', channel, 'ask') end
return left
