-- A script can be terminated after any command, so each key gets its TTL before it's written. Otherwise,
-- keys could persist forever.
local Form = require('locks.delimited')
local Reply = require('locks.pcall-reply')

local Ttl = {}

-- Extra time added to the TTL that a key needs, so that scripts don't have to extend the TTL on every call.
Ttl.RETENTION_MARGIN_MS = 900000

-- What PTTL returns for a missing key.
local NO_SUCH_KEY = -2

-- Only RESTORE creates a hash or sorted set and its TTL atomically. Each DUMP payload holds one placeholder:
-- an empty field "-", or a member "-" with score 0.
Ttl.HASH = '\004\001\001\045\000\006\000\187\107\222\254\155\209\022\073'
Ttl.SET = '\003\001\001\045\001\048\006\000\205\160\022\252\159\041\089\062'

-- Fallback for servers that can't read Redis dumps and users without RESTORE permission.
local function create_without_restore(key, dump, ttl_ms)
  if dump == Ttl.SET then
    redis.call('ZADD', key, '0', '-')
    return
  end
  -- Only newer servers have HSETEX.
  local reply = redis.pcall('HSETEX', key, 'PX', Form.digits(ttl_ms), 'FIELDS', '1', '-', '')
  if reply ~= 1 then redis.call('HSET', key, '-', '') end
end

-- `dump` is Ttl.HASH or Ttl.SET. Returns false if the key exists or the server rejects RESTORE.
function Ttl.try_create(key, dump, ttl_ms)
  return Reply.is_ok(redis.pcall('RESTORE', key, Form.digits(ttl_ms), dump))
end

-- Creates a key with a TTL, even if the server rejects RESTORE. If the key exists, only sets the TTL.
function Ttl.create(key, dump, ttl_ms)
  local reply = redis.pcall('RESTORE', key, Form.digits(ttl_ms), dump)
  if Reply.is_ok(reply) then return end
  local exists = Reply.has_code(reply, 'BUSYKEY')
  if not exists then create_without_restore(key, dump, ttl_ms) end
  redis.call('PEXPIRE', key, Form.digits(ttl_ms))
end

-- Ensures that the key exists for at least `ttl_ms`. Returns its TTL.
function Ttl.ensure(key, dump, ttl_ms)
  local remaining_ms = redis.call('PTTL', key)
  if remaining_ms >= ttl_ms then return remaining_ms end
  local longer_ms = ttl_ms + Ttl.RETENTION_MARGIN_MS
  if remaining_ms == NO_SUCH_KEY then
    Ttl.create(key, dump, longer_ms)
  else
    redis.call('PEXPIRE', key, Form.digits(longer_ms))
  end
  return longer_ms
end

return Ttl
