-- Releases a lease for its owner and hands the lock over to its waiters.
local Clock = require('locks.server-clock')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Recent = require('locks.recent-attempts')
local Save = require('locks.save-record')

local Release = {}

-- The record lists only recent releases, so once that list is full, an older lease is treated as released if
-- this record issued its token and doesn't list it in `broken`. That list is short too, so the result is
-- wrong for a lease that has dropped off it (docs/guarantees.md).
local function has_dropped_off_released(record, lease)
  if record.oldest_fence == 0 or not Recent.is_full(record.released) then return false end
  local was_granted_here = record.oldest_fence <= lease.fence and lease.fence <= record.fence
  return was_granted_here and not Recent.has(record.broken, lease.attempt)
end

-- Whether a lease whose attempt holds nothing was released earlier.
--
-- The lease may instead be held under another attempt ID, if an HTTP caller omitted the ID or changed its API
-- key. An owner token can be reused, so it only identifies the lease if the attempt and token don't.
function Release.was_released(lock, lease)
  local is_listed = Recent.has(lock.record.released, lease.attempt)
  if not is_listed and not has_dropped_off_released(lock.record, lease) then return false end
  local is_identified = is_listed and lease.fence > 0
  return not Holders.search(lock, function(holder)
    return holder.fence == lease.fence or (holder.owner == lease.owner and not is_identified)
  end)
end

-- Estimates the time since a mutex's holder confirmed, so that a waiter can time an early poll
-- (queue/early-poll.ts). Holders don't store their TTL, so this assumes it's the first waiter's. Returns nil
-- if the result doesn't fit the time since the grant, as after a renewal or with a different TTL. A
-- confirmation takes about one round trip and a turn at least one, so a turn is normally half of that time or
-- more. The check allows a third.
local function estimate_turn_ms(record, holder)
  local turn_ms = Clock.now() - (holder.expires_at - record.first.ttl_ms)
  local granted_ago = Holders.last_granted_ago(record)
  if turn_ms <= granted_ago and granted_ago < 3 * turn_ms then return turn_ms end
  return nil
end

-- Releases `lease` ({ attempt, owner, fence }) and commits the change. Returns whether the lease was
-- released, now or by an earlier execution. A lease that has expired is released normally if no script has
-- noticed the expiry yet.
function Release.run(lock, lease)
  local holder = Holders.find(lock, lease.attempt)
  local is_held = holder ~= nil and holder.owner == lease.owner
  local is_repetition = holder == nil and Release.was_released(lock, lease)
  if is_held then Holders.release(lock, holder) end

  if lock.record.first then
    if is_held and lock.record.kind == 'mutex' then lock.turn_ms = estimate_turn_ms(lock.record, holder) end
    -- Hand the lock over. Retries do this too, in case the first execution left waiters unserved
    -- (script-work-limits.lua).
    Handover.catch_up(lock)
    Commit.run(lock)
  elseif is_held then
    Save.keeping_ttl(lock)
  end
  return is_held or is_repetition
end

return Release
