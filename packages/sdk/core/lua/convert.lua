-- Changes a lease's weight, downgrading the writer to a reader or upgrading the only reader to a writer. An
-- upgrade is rejected if there are other holders, or if an expired reader with a lock-delay may still be
-- reading.
--
-- KEYS   the lock's five keys (lib/lock.lua)
-- ARGV   1 attempt
--        2 owner
--        3 the lease's current fencing token, or at most 1 to check its mode without changing it
--        4 new mode
--        5 new weight
-- reply  {"converted", fence, remaining ms} | {"refused"} | {"lost"}
--        {"kind", kind, capacity, 1} | {"newer", 1}
--
-- Atomic so that no one can acquire the lock in between. Every conversion issues a new fencing token, so a
-- retry that arrives after a later conversion has no effect.
--@acknowledged converted
local Clock = require('locks.server-clock')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Lock = require('locks.lock')
local Marks = require('locks.lease-marks')
local Notifications = require('locks.waiter-notifications')

local attempt, owner, fence = ARGV[1], ARGV[2], tonumber(ARGV[3])
local mode, weight = ARGV[4], tonumber(ARGV[5])

local READ_ONLY_FENCE = 1

local function converted(holder)
  return { 'converted', holder.fence, holder.expires_at - Clock.now() }
end

local function can_grow(record, holder)
  if Holders.is_closed(record) then return false end
  return Holders.used_weight(record) - holder.weight + weight <= record.capacity
end

local function convert(lock)
  local holder = Holders.find_own(lock, attempt, owner)
  if not holder or holder.expires_at <= Clock.now() then return { 'lost' } end
  if lock.record.kind ~= 'readwrite' then return Lock.mismatch(lock) end
  -- Only a conversion raises the token of a grant. Without its mark, a duplicate acquire won this one.
  local may_be_same_grant = fence <= READ_ONLY_FENCE or Marks.is_adopted(lock.record, attempt)
  local is_repetition = holder.fence > fence and holder.mode == mode and may_be_same_grant
  if is_repetition then return converted(holder) end
  if holder.fence ~= fence then return { 'lost' } end
  if weight > holder.weight and not can_grow(lock.record, holder) then return { 'refused' } end

  Holders.move_to_record(lock, holder)
  holder.mode = mode
  holder.weight = weight
  Marks.adopt(lock.record, attempt)
  Holders.raise_fence(lock, holder, Holders.next_fence(lock.record))
  return converted(holder)
end

local lock, rejection = Lock.read(Lock.keys(1))
if not lock then return rejection end
Handover.expire(lock)
local reply = convert(lock)
Handover.promote(lock)
Commit.run(lock)
return Notifications.mark_if_muted(reply)
