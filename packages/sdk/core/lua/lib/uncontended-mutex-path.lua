-- Acquire, extend, and release for a mutex with no waiters, which covers most requests. Scripts try this
-- first because the general path uses several times more CPU. A function that returns nil has written
-- nothing, and the general path reuses the record and time read here.
--
-- Both paths must send the same commands and return the same reply
-- (test/stores/memory/differential/compare-lua-fast-path.ts).
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')
local Holders = require('locks.holders')
local Ttl = require('locks.ttl')
local Lock = require('locks.lock')
local Recent = require('locks.recent-attempts')
local Record = require('locks.lock-record')
local Waiter = require('locks.waiter')

local FastPath = {}

local function read()
  local text = Lock.peek() or Record.blank_text('mutex', '1')
  if type(text) ~= 'string' then return nil end
  return Record.decode_uncontended(text)
end

-- `...`: SET options.
local function save(mutex, ...)
  local text = Record.encode_uncontended(mutex)
  if text ~= Lock.peek() then redis.call('SET', KEYS[1], text, ...) end
  Lock.replace_peeked(text)
end

local function save_lease(mutex, expires_at)
  mutex.expires_at = Form.digits(expires_at)
  save(mutex, 'PX', Form.digits(Ttl.of_uncontended(mutex, expires_at)))
end

-- Acquires a free mutex. The arguments and reply match ../acquire.lua.
function FastPath.acquire(kind, capacity, entry)
  if kind ~= 'mutex' or capacity ~= '1' then return nil end
  local attempt, owner, ttl_ms, metadata = Waiter.decode_uncontended(entry)
  local mutex = attempt and read()
  if not mutex or mutex.is_held then return nil end
  local now = Clock.now()
  if Recent.has(mutex.released, attempt) or Recent.has(mutex.broken, attempt) then return nil end
  if tonumber(mutex.cancelled_until) > now then return nil end

  local fence = Holders.next_fence({ fence = tonumber(mutex.fence) })
  mutex.fence = Form.digits(fence)
  if mutex.oldest_fence == '0' then mutex.oldest_fence = mutex.fence end
  mutex.is_held, mutex.attempt, mutex.owner, mutex.metadata = true, attempt, owner, metadata
  save_lease(mutex, now + ttl_ms)
  return { 'granted', fence, ttl_ms, owner, now }
end

-- Returns the mutex if this lease, { attempt, owner }, holds it. The lease may have expired.
function FastPath.find_own(lease)
  local mutex = read()
  if not mutex or not mutex.is_held then return nil end
  if mutex.attempt ~= lease.attempt or mutex.owner ~= lease.owner then return nil end
  return mutex
end

function FastPath.has_expired(mutex)
  return tonumber(mutex.expires_at) <= Clock.now()
end

-- Returns the lease's remaining ms.
function FastPath.extend(mutex, ttl_ms)
  local expires_at = math.max(tonumber(mutex.expires_at), Clock.now() + ttl_ms)
  mutex.renewed_at = Form.digits(Clock.now())
  save_lease(mutex, expires_at)
  return expires_at - Clock.now()
end

-- Records that the holder has started writing (step 1 of write-once.lua).
function FastPath.begin_write(mutex)
  mutex.is_writing = true
  save(mutex, 'KEEPTTL')
end

function FastPath.release(mutex)
  mutex.is_held = false
  mutex.released = Recent.add(mutex.released, mutex.attempt)
  save(mutex, 'KEEPTTL')
end

return FastPath
