-- Everything about the first release of Holdfast: its data is read whole, and there are never two holders
-- while it runs beside this version. It differs in three ways.
local Recent = require('locks.recent')

local FirstRelease = {}

-- 1. It keeps cancelled attempts in one sorted set. Later releases round `cancelled_until` to a whole
-- second, so any other value in the record means that this set must be checked, too.

function FirstRelease.decode_cancelled(record, stored)
  record.has_cancelled_set = stored.cancelled_until % 1000 ~= 0
end

function FirstRelease.encode_cancelled(record, stored)
  if record.has_cancelled_set and record.cancelled_until % 1000 == 0 then
    stored.cancelled_until = record.cancelled_until + 1
  end
end

function FirstRelease.is_cancelled(lock, attempt)
  return lock.record.has_cancelled_set and redis.call('ZSCORE', lock.keys.cancelled, attempt) ~= false
end

-- 2. It keeps all holders of a shared lock in the overflow, and cannot see those in the record. So the
-- stored `closed_until` shows it a name that is closed until their leases end. It still lets its only
-- reader upgrade, so the stored `used` of a read/write lock is padded with their weight.

function FirstRelease.encode_shared(record, stored, shared)
  shared.shown_closed_until = record.closed_until
  shared.padding = 0
  for _, holder in ipairs(record.holders) do
    shared.shown_closed_until = math.max(shared.shown_closed_until, holder.expires_at + holder.lock_delay_ms)
    if record.kind == 'readwrite' and record.overflow_weight > 0 then
      shared.padding = shared.padding + holder.weight
    end
  end
  stored.closed_until = shared.shown_closed_until
  stored.used = stored.used + shared.padding
end

local function break_holders_in_record(record)
  for _, holder in ipairs(record.holders) do
    record.broken = Recent.add(record.broken, holder.attempt)
  end
  record.holders = {}
end

-- Undoes encode_shared. If the stored `closed_until` is no longer the time that was shown, the first release
-- has written the record since.
function FirstRelease.decode_shared(record, stored, shared)
  record.overflow_weight = math.max(stored.used - shared.padding, 0)
  local has_started_lock_delay = stored.closed_until > shared.shown_closed_until
  local has_stolen = stored.closed_until < shared.shown_closed_until
  if has_started_lock_delay or has_stolen then record.closed_until = stored.closed_until end
  -- Its steal has ended only the leases that it can see.
  if has_stolen then break_holders_in_record(record) end
end

-- 3. Its waiters for a shared lock send no capacity. They could not extend a lease that is in the record,
-- so they are not granted one here.

function FirstRelease.is_its_waiter(record, waiter)
  return record.kind ~= 'mutex' and not waiter.capacity
end

return FirstRelease
