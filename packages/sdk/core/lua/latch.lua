-- Counts down or reads a latch. At zero, the latch opens once and stays open until its record is gone.
--
-- KEYS   1 the latch's record; the rest are unused
-- ARGV   1 count
--        2 TTL in ms; 0 to leave unchanged
--        3 attempt; "" to read
--        4 decrement
--        5 channel
-- reply  the remaining count, or 0 if open; a retried attempt gets its original reply
--        {"kind", kind, capacity}
--
-- The record is a hash, so lock scripts reject it, just as this script rejects their string records. Its
-- fields are "count", "left", "keep" (the TTL), and "+<attempt>", which stores the reply for each attempt
-- that counted down. Until the latch opens, every countdown and every read by a waiter resets the TTL.
--
-- Atomic because a retry must find its attempt, and only one attempt can be the last.
--@acknowledged counted
local NewKey = require('locks.create-with-ttl')
local Record = require('locks.lock-record')

local key = KEYS[1]
local count, ttl_ms, attempt = tonumber(ARGV[1]), tonumber(ARGV[2]), ARGV[3]
local amount, channel = tonumber(ARGV[4]), ARGV[5]
local attempt_field = '+' .. attempt

local NOT_A_LATCH = { 'kind', '', 0 }
local NEW_LATCH = { is_new = true, count = count, left = count, ttl_ms = 0 }

local function read_other_type()
  local text = redis.pcall('GET', key)
  if type(text) ~= 'string' then return nil, NOT_A_LATCH end
  local record = Record.decode(text)
  if not record then return nil, NOT_A_LATCH end
  if record.kind ~= 'unused' then return nil, { 'kind', record.kind, record.capacity } end
  -- The name is free to become a latch. This record exists only because a force release found no lease.
  redis.call('DEL', key)
  return NEW_LATCH
end

local function read_latch()
  local values = redis.pcall('HMGET', key, 'count', 'left', 'keep', attempt_field)
  if type(values) ~= 'table' or values.err then return read_other_type() end
  local stored_count, left, keep, first_reply = unpack(values)
  if stored_count and left and keep then
    local latch = { count = tonumber(stored_count), left = tonumber(left), ttl_ms = tonumber(keep) }
    if first_reply then latch.first_reply = tonumber(first_reply) end
    return latch
  end
  -- Treat the key as a new latch if it doesn't exist, or if an interrupted script created it with just a
  -- placeholder. Any other hash isn't a latch.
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
    -- Set the TTL first. If the script were interrupted after HSET, the retry wouldn't set it.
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

local latch, rejection = read_latch()
if not latch then return rejection end
if latch.count ~= count then return { 'kind', 'latch', latch.count } end

if attempt == '' then
  keep_alive(latch)
  return latch.left
end
local left = count_down(latch)
-- A retry publishes too, in case the first execution was interrupted before this point.
if left == 0 then redis.pcall('PUBLISH', channel, 'ask') end
return left
