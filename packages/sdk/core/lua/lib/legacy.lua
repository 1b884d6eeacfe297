-- Compatibility with legacy clients (prerelease 1). This version must be able to read all of their data,
-- and running both versions together must never result in two holders.
--
-- lock-record.lua calls the encode and decode functions with:
--
--   record   the record as all other code sees it
--   stored   its serialized fields, which legacy clients also read and write
--   shared   the contents of one of those fields (shared-holders.lua), which legacy clients preserve unread
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')
local NewKey = require('locks.create-with-ttl')
local Recent = require('locks.recent-attempts')

local Legacy = {}

-- 1. Canceled attempts
--
-- Legacy clients keep these in one sorted set. This version uses a key per attempt, and only needs to search
-- the set if it's in use. The set counts as in use when the stored `cancelled_until` isn't a whole second,
-- because this version rounds that time to a whole second and legacy clients don't.

local function is_whole_second(time)
  return time % 1000 == 0
end

function Legacy.decode_cancelled(record, stored)
  record.has_cancelled_set = not is_whole_second(stored.cancelled_until)
end

-- While the set is in use, the stored time must not be a whole second.
function Legacy.encode_cancelled(record, stored)
  if record.has_cancelled_set and is_whole_second(record.cancelled_until) then
    stored.cancelled_until = record.cancelled_until + 1
  end
end

-- Adds the attempt to the legacy set of canceled attempts. Every version searches that set, so this version
-- also uses it when an attempt's cancellation key isn't in KEYS (try-owners.lua).
function Legacy.cancel(lock, attempt, ttl_ms)
  local key = lock.keys.cancelled
  lock.record.has_cancelled_set = true
  NewKey.zadd(key, ttl_ms, Form.digits(Clock.now() + ttl_ms), attempt)
  redis.call('ZREMRANGEBYSCORE', key, '-inf', Form.digits(Clock.now()))
end

function Legacy.is_cancelled(lock, attempt)
  if not lock.record.has_cancelled_set then return false end
  return redis.call('ZSCORE', lock.keys.cancelled, attempt) ~= false
end

-- 2. Semaphore and read/write lock holders
--
-- A legacy client only sees holders in the overflow, so it would reissue the permits of holders in the
-- record. To prevent that, two fields are stored with adjusted values:
--
--   closed_until   The lock appears blocked until the record's leases end, so the client grants nothing.
--   used           Even on a blocked lock, the client upgrades a reader it believes is the only one. To
--                  prevent that, the weight of the record's holders is added to this field as padding.
--
-- `shared` stores the real `closed_until`, the adjusted value, and the padding.

local function choose_shown_closed_until(record)
  local shown = record.closed_until
  for _, holder in ipairs(record.holders) do
    shown = math.max(shown, holder.expires_at + holder.lock_delay_ms)
  end
  return shown
end

local function choose_padding(record)
  -- With no overflow, a legacy client has no reader to upgrade.
  if record.kind ~= 'readwrite' or record.overflow_weight == 0 then return 0 end
  local padding = 0
  for _, holder in ipairs(record.holders) do
    padding = padding + holder.weight
  end
  return padding
end

function Legacy.encode_shared(record, stored, shared)
  shared.shown_closed_until = choose_shown_closed_until(record)
  shared.padding = choose_padding(record)
  stored.closed_until = shared.shown_closed_until
  stored.used = stored.used + shared.padding
end

local function break_holders_in_record(record)
  for _, holder in ipairs(record.holders) do
    record.broken = Recent.add(record.broken, holder.attempt)
  end
  record.holders = {}
end

-- Reverses encode_shared, adopting any change a legacy client has since made to `closed_until`.
function Legacy.decode_shared(record, stored, shared)
  record.overflow_weight = math.max(stored.used - shared.padding, 0)
  if stored.closed_until > shared.shown_closed_until then
    -- A legacy client started a lock-delay.
    record.closed_until = stored.closed_until
  elseif stored.closed_until < shared.shown_closed_until then
    -- A legacy client stole the lock, which unblocks it. That client couldn't see the leases in the record,
    -- so revoke them here.
    record.closed_until = stored.closed_until
    break_holders_in_record(record)
  end
end

-- 3. Semaphore and read/write lock waiters
--
-- This version puts every new holder in the record, where a legacy client couldn't find its lease to extend
-- or release it. handover.lua therefore grants nothing to legacy waiters, which are recognized by a queue
-- entry with no capacity.

function Legacy.is_legacy_waiter(record, waiter)
  return record.kind ~= 'mutex' and not waiter.capacity
end

return Legacy
