-- Writes to a sorted set or hash that may not exist yet, ensuring it has a TTL from the start. A script can
-- be interrupted between a write and PEXPIRE, and only RESTORE creates these types and their TTL atomically.
-- Redis has no empty collections, so the key is restored with a placeholder.
local Form = require('locks.delimited')
local Reply = require('locks.pcall-reply')

local NewKey = {}

-- An interrupted script may leave this member in a queue, with a score of 0. To be harmless there, it's
-- formatted as the queue entry (waiter.lua) of a waiter that has timed out.
local SET_PLACEHOLDER = '- - 0 0 - 0 0 1 - - -'
local HASH_PLACEHOLDER = '-'
-- DUMP output for keys containing only these placeholders.
local SET_DUMP = '\003\001\021' .. SET_PLACEHOLDER .. '\001\048\006\000\160\154\185\101\068\161\184\213'
local HASH_DUMP = '\004\001\001' .. HASH_PLACEHOLDER .. '\000\006\000\187\107\222\254\155\209\022\073'

-- Creates the key with its TTL and returns true. Returns false if the key exists or the server rejects
-- RESTORE, in which case the caller sets the TTL after writing.
local function restore(key, ttl_ms, dump)
  return Reply.is_ok(redis.pcall('RESTORE', key, Form.digits(ttl_ms), dump))
end

-- `...`: ZADD's arguments after the key. Returns ZADD's reply.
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

-- `...`: HSET's arguments after the key.
function NewKey.hset(key, ttl_ms, ...)
  local is_restored = restore(key, ttl_ms, HASH_DUMP)
  redis.call('HSET', key, ...)
  if is_restored then
    redis.call('HDEL', key, HASH_PLACEHOLDER)
  else
    redis.call('PEXPIRE', key, Form.digits(ttl_ms))
  end
end

-- Whether an interrupted script left this hash behind.
function NewKey.has_placeholder(key)
  return redis.call('HGET', key, HASH_PLACEHOLDER) ~= false
end

return NewKey
