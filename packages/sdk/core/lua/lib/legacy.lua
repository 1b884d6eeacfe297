-- Everything that exists only for legacy clients, which run the build b1fa972. Their data must
-- be read whole, and there must never be two holders while they run beside this version.
--
-- record.lua calls the functions that encode and decode, with
--
--   record   the record as all other code sees it
--   stored   the fields of its text. Legacy clients read and write these, too
--   shared   the contents of one of those fields (shared-field.lua), which legacy clients keep unread
local Clock = require('locks.clock')
local Form = require('locks.form')
local NewKey = require('locks.new-key')
local Recent = require('locks.recent')

local Legacy = {}

-- 1. Cancelled attempts
--
-- Legacy clients keep them all in one sorted set. This version uses a key for each, and needs to search that
-- set only if something was put there. `cancelled_until` shows this: this version rounds it to a whole
-- second, and legacy clients do not.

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

-- Every version searches the set, so this one also uses it when it cannot name a key (tries.lua).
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

-- 2. Holders of a semaphore or a read/write lock
--
-- A legacy client knows only the holders in the overflow. It cannot see those in the record, and would grant
-- their permits again. So two stored fields show it other values than the real ones:
--
--   closed_until   The name looks closed until the leases in the record have ended, so it grants nothing.
--   used           Even on a closed name, it upgrades a reader that it believes to be the only one. So the
--                  weight of the holders in the record is added to this field. That part is the padding.
--
-- `shared` keeps the real `closed_until`, the one that was shown, and the padding.

local function choose_shown_closed_until(record)
  local shown = record.closed_until
  for _, holder in ipairs(record.holders) do
    shown = math.max(shown, holder.expires_at + holder.lock_delay_ms)
  end
  return shown
end

local function choose_padding(record)
  -- Without an overflow, a legacy client has no reader that it could upgrade.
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

-- Undoes encode_shared, and adopts any change that a legacy client has made to `closed_until` since.
function Legacy.decode_shared(record, stored, shared)
  record.overflow_weight = math.max(stored.used - shared.padding, 0)
  if stored.closed_until > shared.shown_closed_until then
    -- A legacy client has started a lock-delay.
    record.closed_until = stored.closed_until
  elseif stored.closed_until < shared.shown_closed_until then
    -- A legacy client has stolen the lock, which opens the name. It could not see the leases in the record,
    -- so they are ended here.
    record.closed_until = stored.closed_until
    break_holders_in_record(record)
  end
end

-- 3. Waiters for a semaphore or a read/write lock
--
-- This version puts every new holder into the record, where a legacy client could not find its lease to
-- extend or release it. So handover.lua grants nothing to the waiters of legacy clients. They are recognized
-- by their queue entry, which has no capacity.

function Legacy.is_legacy_waiter(record, waiter)
  return record.kind ~= 'mutex' and not waiter.capacity
end

return Legacy
