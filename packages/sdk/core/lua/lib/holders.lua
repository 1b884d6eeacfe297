-- A lock's holders. Each consumes its weight in capacity until its lease is released, expires, or is revoked.
-- A mutex is a lock with capacity 1.
local Clock = require('locks.server-clock')
local Limits = require('locks.script-work-limits')
local Overflow = require('locks.holder-overflow')
local Recent = require('locks.recent-attempts')

local Holders = {}

local function index_in_record(record, attempt)
  for i, holder in ipairs(record.holders) do
    if holder.attempt == attempt then return i end
  end
  return nil
end

-- Returns this attempt's holder, or nil. Its lease may have expired.
function Holders.find(lock, attempt)
  local i = index_in_record(lock.record, attempt)
  if i then return lock.record.holders[i] end
  return Overflow.find(lock, attempt)
end

function Holders.find_own(lock, attempt, owner)
  local holder = Holders.find(lock, attempt)
  if holder and holder.owner == owner then return holder end
  return nil
end

-- Returns the first holder for which `matches` is true, or nil. This may read the whole overflow. It needs no
-- limit, because it's read-only and safe to interrupt.
function Holders.search(lock, matches)
  local page, offset, has_more = lock.record.holders, 0, true
  while true do
    for _, holder in ipairs(page) do
      if matches(holder) then return holder end
    end
    if not has_more then return nil end
    page, has_more = Overflow.read(lock, '+inf', offset, Limits.reads)
    offset = offset + Limits.reads
  end
end

function Holders.used_weight(record)
  local used = record.overflow_weight
  for _, holder in ipairs(record.holders) do
    used = used + holder.weight
  end
  return used
end

-- Returns the capacity that applies to this waiter. Normally that's the value its client passed, capped by
-- the latest resize. A waiter that joined before the resize gets the resized capacity, even if that's higher
-- than the value it passed.
function Holders.capacity_for(record, waiter)
  local passed = waiter.capacity or record.capacity
  if record.resized_at == 0 then return passed end
  local joined_before_resize = waiter.ticket ~= nil and Clock.to_ms(waiter.ticket) <= record.resized_at
  if joined_before_resize then return record.capacity end
  return math.min(passed, record.capacity)
end

-- Whether a lock-delay is in effect.
function Holders.is_closed(record)
  return record.closed_until > Clock.now()
end

function Holders.has_room(record, waiter)
  if Holders.is_closed(record) then return false end
  return Holders.used_weight(record) + waiter.weight <= Holders.capacity_for(record, waiter)
end

-- Returns a token that's higher than the latest one and at least the current time, so tokens keep increasing
-- after data loss.
function Holders.next_fence(record)
  return math.max(record.fence + 1, Clock.micros())
end

function Holders.grant(lock, waiter, lease_ms, fence)
  local record = lock.record
  local holder = {
    attempt = waiter.attempt,
    owner = waiter.owner,
    fence = fence,
    expires_at = Clock.now() + lease_ms,
    weight = waiter.weight,
    mode = waiter.mode,
    lock_delay_ms = waiter.lock_delay_ms,
    metadata = waiter.metadata,
  }
  table.insert(record.holders, holder)
  record.fence = fence
  if record.oldest_fence == 0 then record.oldest_fence = fence end
  -- Any lock-delay is over. Leaving its timestamp would keep a frequently used lock off the fast path.
  record.closed_until = 0
  return holder
end

-- Call before modifying a holder, because only changes in the record are committed.
function Holders.move_to_record(lock, holder)
  if index_in_record(lock.record, holder.attempt) then return end
  Overflow.remove(lock, holder)
  table.insert(lock.record.holders, holder)
end

-- Extends the lease to at least `ttl_ms` from now. It never shortens a lease, so retried or late requests are
-- harmless. It also confirms a reservation.
function Holders.extend(lock, holder, ttl_ms)
  holder.reserved_for = nil
  if holder.expires_at >= Clock.now() + ttl_ms then return end
  Holders.move_to_record(lock, holder)
  holder.expires_at = Clock.now() + ttl_ms
end

-- Gives a holder the TTL and lock-delay of a repeated request, if they're longer. A multi-lock request waits
-- without its lock-delay (kinds/acquire-all-partial-locks.ts).
function Holders.confirm(lock, holder, waiter)
  Holders.extend(lock, holder, waiter.ttl_ms)
  if holder.lock_delay_ms >= waiter.lock_delay_ms then return end
  Holders.move_to_record(lock, holder)
  holder.lock_delay_ms = waiter.lock_delay_ms
end

-- Raises the holder's token to at least `fence`. All later grants get a higher token.
function Holders.raise_fence(lock, holder, fence)
  if holder.fence >= fence then return end
  Holders.move_to_record(lock, holder)
  holder.fence = fence
  lock.record.fence = math.max(lock.record.fence, fence)
end

-- Ends a lease without listing its attempt in `released` or `broken`, so the attempt can acquire again.
function Holders.remove(lock, holder)
  local i = index_in_record(lock.record, holder.attempt)
  if i then
    table.remove(lock.record.holders, i)
    -- An interrupted script may have left a copy in the overflow, which must now be ignored.
    Overflow.hide(lock, holder.attempt)
  else
    Overflow.remove(lock, holder)
  end
end

function Holders.release(lock, holder)
  Holders.remove(lock, holder)
  lock.record.released = Recent.add(lock.record.released, holder.attempt)
end

-- Ends a lease that expired, was stolen, or was force-released.
function Holders.break_lease(lock, holder)
  Holders.remove(lock, holder)
  lock.record.broken = Recent.add(lock.record.broken, holder.attempt)
end

function Holders.break_all(lock)
  local record = lock.record
  -- Release.was_released assumes that a lease missing from `broken` was released, and `broken` may be too
  -- short to list all these holders. Raise `oldest_fence` above their tokens, because Release.was_released
  -- doesn't make that assumption for tokens below it.
  if record.overflow_weight > 0 or #record.holders > Recent.MAX_LENGTH then
    record.oldest_fence = record.fence + 1
  end
  -- List as many overflow holders as fit in `broken`. The rest are dropped with the overflow.
  local some_of_overflow = Overflow.read(lock, '+inf', 0, Recent.MAX_LENGTH)
  for _, holder in ipairs(some_of_overflow) do
    Holders.break_lease(lock, holder)
  end
  Overflow.clear(lock)
  while #record.holders > 0 do
    Holders.break_lease(lock, record.holders[1])
  end
end

-- Ends every lease whose token is at most `max_fence`. Returns whether there was one.
function Holders.break_up_to(lock, max_fence)
  local record = lock.record
  if Holders.used_weight(record) == 0 then return false end
  -- Usually, nothing has been granted since, so there's no need to read the holders.
  if record.fence <= max_fence then
    Holders.break_all(lock)
    return true
  end
  local earlier = {}
  Holders.search(lock, function(holder)
    if holder.fence <= max_fence then table.insert(earlier, holder) end
  end)
  -- As in Holders.break_all, `broken` may be too short to list them all.
  if #earlier >= Recent.MAX_LENGTH then record.oldest_fence = math.max(record.oldest_fence, max_fence + 1) end
  for _, holder in ipairs(earlier) do
    Holders.break_lease(lock, holder)
  end
  return #earlier > 0
end

function Holders.expire(lock)
  local record = lock.record
  local expired, has_more = Overflow.find_expired(lock)
  if has_more then lock.is_unfinished = true end
  for _, holder in ipairs(record.holders) do
    if holder.expires_at <= Clock.now() then table.insert(expired, holder) end
  end
  for _, holder in ipairs(expired) do
    Holders.break_lease(lock, holder)
    if holder.lock_delay_ms > 0 then
      record.closed_until = math.max(record.closed_until, holder.expires_at + holder.lock_delay_ms)
      -- Some expired leases are left for the next script. This lease had a lock-delay, so they probably do
      -- too. Block the lock for at least 1 ms so that this script grants nothing before their delays are
      -- applied.
      if has_more then record.closed_until = math.max(record.closed_until, Clock.now() + 1) end
    end
  end
  return expired
end

-- Milliseconds until the lock-delay ends or the next lease expires. That's when a waiter could acquire the
-- lock even if no one releases it.
function Holders.free_in(lock)
  local record, now = lock.record, Clock.now()
  -- If work is unfinished or a liveness check is running, a waiter should poll now.
  if lock.is_unfinished or record.roll_call_since > 0 then return 0 end
  if Holders.is_closed(record) then return record.closed_until - now end
  -- Ignore expired leases that are still in the overflow. Counting them would make waiters poll immediately
  -- for nothing.
  local earliest = Overflow.next_expiry(lock, now + 1)
  for _, holder in ipairs(record.holders) do
    if not earliest or holder.expires_at < earliest then earliest = holder.expires_at end
  end
  if not earliest then return 0 end
  return math.max(earliest - now, 0)
end

-- Milliseconds since the latest grant. A fencing token doubles as the grant's timestamp (Holders.next_fence).
function Holders.last_granted_ago(record)
  return math.max(Clock.now() - Clock.to_ms(record.fence), 0)
end

return Holders
