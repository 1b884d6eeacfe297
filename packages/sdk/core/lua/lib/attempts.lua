-- Remembers attempts that have ended, so that a late request of theirs is not granted the lock. The record
-- lists the latest attempts that had a lease. A cancelled attempt is a key of its own, for a minute.
--
-- Under key locking a script may use only the keys in KEYS, and a client can name only those of its own
-- attempt. So the record also lists the latest cancelled attempts that others may still find in the queue.
local Clock = require('locks.clock')
local Legacy = require('locks.legacy')
local Lock = require('locks.lock')
local Form = require('locks.form')
local Recent = require('locks.recent')

local Attempts = {}

local CANCELLED_MS = 60000

-- The client has put this key into KEYS (`cancellationKeys` in names.ts).
local function cancellation_key(lock, attempt)
  return lock.keys.cancelled .. ':' .. attempt
end

local function has_cancellations(record)
  return record.cancelled_until > Clock.now()
end

-- Notes in the record that there is a cancellation from now on. Returns how long that lasts.
local function note_cancellation(record)
  -- If all earlier cancellations have expired, so has the set in which legacy clients keep theirs.
  if not has_cancellations(record) then record.has_cancelled_set = false end
  -- Rounded up to a whole second: see legacy.lua.
  record.cancelled_until = math.ceil((Clock.now() + CANCELLED_MS) / 1000) * 1000
  return record.cancelled_until - Clock.now()
end

function Attempts.cancel(lock, attempt)
  local record = lock.record
  local ttl_ms = note_cancellation(record)
  redis.call('SET', cancellation_key(lock, attempt), '1', 'PX', Form.digits(ttl_ms))
  if record.first then
    local entry = Form.digits(record.cancelled_until) .. ':' .. attempt
    record.cancelled_waiters = Recent.add(record.cancelled_waiters, entry)
  end
end

-- Like Attempts.cancel, for an attempt whose key is not in KEYS.
function Attempts.cancel_other(lock, attempt)
  Legacy.cancel(lock, attempt, note_cancellation(lock.record))
end

function Attempts.is_cancelled(lock, attempt)
  if not has_cancellations(lock.record) then return false end
  return redis.call('EXISTS', cancellation_key(lock, attempt)) == 1 or Legacy.is_cancelled(lock, attempt)
end

local function had_lease(record, attempt)
  return Recent.has(record.released, attempt) or Recent.has(record.broken, attempt)
end

-- For the attempt that has sent this request.
function Attempts.has_ended(lock, attempt)
  return had_lease(lock.record, attempt) or Attempts.is_cancelled(lock, attempt)
end

local function is_cancelled_waiter(lock, attempt)
  if not has_cancellations(lock.record) then return false end
  for cancelled_until, listed in string.gmatch(lock.record.cancelled_waiters, '(%d+):([^,]+)') do
    if listed == attempt and tonumber(cancelled_until) > Clock.now() then return true end
  end
  return Legacy.is_cancelled(lock, attempt)
end

-- For any waiter. A cancellation removes its waiter, so this finds only the entry that a stopped script has
-- left, or that of a second process with the same attempt id. One that it misses gets a reservation.
function Attempts.has_waiter_ended(lock, waiter)
  if Lock.is_caller(lock, waiter) then return Attempts.has_ended(lock, waiter.attempt) end
  return had_lease(lock.record, waiter.attempt) or is_cancelled_waiter(lock, waiter.attempt)
end

return Attempts
