-- Remembers attempts that have ended, so that a late request of theirs is not granted the lock. The record
-- lists the latest attempts that had a lease. A cancelled attempt is a key of its own, for a minute.
local Clock = require('locks.clock')
local Legacy = require('locks.legacy')
local Form = require('locks.form')
local Recent = require('locks.recent')

local Attempts = {}

local CANCELLED_MS = 60000

-- This key is not in KEYS. It has the hash tag of the name, so it is in the same slot as those that are.
local function cancelled_key(lock, attempt)
  return lock.keys.cancelled .. ':' .. attempt
end

local function has_cancellations(record)
  return record.cancelled_until > Clock.now()
end

function Attempts.cancel(lock, attempt)
  local record = lock.record
  -- If all earlier cancellations have expired, so has the set in which legacy clients keep theirs.
  if not has_cancellations(record) then record.has_cancelled_set = false end
  -- Rounded up to a whole second: see legacy.lua.
  record.cancelled_until = math.ceil((Clock.now() + CANCELLED_MS) / 1000) * 1000
  local ttl_ms = record.cancelled_until - Clock.now()
  redis.call('SET', cancelled_key(lock, attempt), '1', 'PX', Form.digits(ttl_ms))
end

function Attempts.is_cancelled(lock, attempt)
  if not has_cancellations(lock.record) then return false end
  return redis.call('EXISTS', cancelled_key(lock, attempt)) == 1 or Legacy.is_cancelled(lock, attempt)
end

function Attempts.has_ended(lock, attempt)
  local record = lock.record
  if Recent.has(record.released, attempt) or Recent.has(record.broken, attempt) then return true end
  return Attempts.is_cancelled(lock, attempt)
end

return Attempts
