-- A script can be stopped after any command. So that no key stays for ever, each gets its TTL before it is
-- written to.

-- Added to a minimum TTL, so that not every script has to extend it.
local SPARE_TTL_MS = 900000

-- Only RESTORE creates a hash or a sorted set together with its TTL. These are DUMPs of both, each with one
-- placeholder: a field "-" without a value, and a member "-" with score 0.
local BLANK_HASH = '\004\001\001\045\000\006\000\187\107\222\254\155\209\022\073'
local BLANK_SET = '\003\001\001\045\001\048\006\000\205\160\022\252\159\041\089\062'

-- For a server that cannot read Redis dumps, or a user who may not RESTORE.
local function create_without_restore(key, blank, ttl_ms)
  if blank == BLANK_SET then
    redis.call('ZADD', key, '0', '-')
    return
  end
  -- Only newer servers have HSETEX. An error is a table.
  local reply = redis.pcall('HSETEX', key, 'PX', whole(ttl_ms), 'FIELDS', '1', '-', '')
  if type(reply) == 'table' then
    redis.call('HSET', key, '-', '')
  end
end

-- Creates a key with a TTL. If the key exists, it contains at most the placeholder.
local function create_key(key, blank, ttl_ms)
  local reply = redis.pcall('RESTORE', key, whole(ttl_ms), blank)
  if not reply.err then
    return
  end
  if not string.find(reply.err, 'BUSYKEY', 1, true) then
    create_without_restore(key, blank, ttl_ms)
  end
  redis.call('PEXPIRE', key, whole(ttl_ms))
end

-- Ensures that the key exists for at least `ttl_ms`.
local function ensure_ttl(key, blank, ttl_ms)
  local NO_SUCH_KEY = -2
  local remaining_ms = redis.call('PTTL', key)
  if remaining_ms == NO_SUCH_KEY then
    create_key(key, blank, ttl_ms + SPARE_TTL_MS)
  elseif remaining_ms < ttl_ms then
    redis.call('PEXPIRE', key, whole(ttl_ms + SPARE_TTL_MS))
  end
end
