-- Writes to a sorted set or a hash that may not exist yet, so that it has a TTL from the start. A script
-- may be stopped between a write and PEXPIRE, and only RESTORE creates such a key together with its TTL.
-- There are no empty keys, so it is restored with a placeholder.
local Form = require('locks.form')
local Reply = require('locks.reply')

local NewKey = {}

-- A stopped script may leave this member in a queue. So it is a valid queue entry (waiter.lua), of a waiter
-- that has timed out. Its score is 0.
local SET_PLACEHOLDER = '- - 0 0 - 0 0 1 - - -'
local HASH_PLACEHOLDER = '-'
-- What DUMP returns for keys that contain only these.
local SET_DUMP = '\003\001\021' .. SET_PLACEHOLDER .. '\001\048\006\000\160\154\185\101\068\161\184\213'
local HASH_DUMP = '\004\001\001' .. HASH_PLACEHOLDER .. '\000\006\000\187\107\222\254\155\209\022\073'

-- Returns false if the key exists, or the server refuses RESTORE. The TTL is then set after the write.
local function restore(key, ttl_ms, dump)
  return Reply.is_ok(redis.pcall('RESTORE', key, Form.digits(ttl_ms), dump))
end

-- `...`: the arguments of ZADD after the key. Returns the reply of ZADD.
function NewKey.zadd(key, ttl_ms, ...)
  local is_restored = restore(key, ttl_ms, SET_DUMP)
  local added = redis.call('ZADD', key, ...)
  if is_restored then
    redis.call('ZREM', key, SET_PLACEHOLDER)
  else
    redis.call('PEXPIRE', key, Form.digits(ttl_ms))
  end
  return added
end

-- `...`: the arguments of HSET after the key.
function NewKey.hset(key, ttl_ms, ...)
  local is_restored = restore(key, ttl_ms, HASH_DUMP)
  redis.call('HSET', key, ...)
  if is_restored then
    redis.call('HDEL', key, HASH_PLACEHOLDER)
  else
    redis.call('PEXPIRE', key, Form.digits(ttl_ms))
  end
end

-- Whether a stopped script has left this hash behind.
function NewKey.has_placeholder(key)
  return redis.call('HGET', key, HASH_PLACEHOLDER) ~= false
end

return NewKey
