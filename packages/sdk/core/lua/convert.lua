-- Changes the weight of a lease: the writer becomes a reader, or the only reader the writer. An upgrade is
-- refused if others hold the lock too, or if an expired reader with a lock-delay may still read.
--
-- KEYS   the five keys of the name (lib/lock.lua)
-- ARGV   1 attempt  2 owner  3 the lease's current fencing token  4 new mode  5 new weight
-- reply  {"converted", fence, remaining ms} | {"refused"} | {"lost"}
--        {"kind", kind, capacity, 1} | {"newer", 1}
--
-- One step, so that nobody gets the lock in between. Every conversion gives a new fencing token, so a
-- repetition that arrives after a later conversion changes nothing.
--@acknowledged converted
local Clock = require('locks.clock')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Lock = require('locks.lock')
local Notifications = require('locks.notifications')

local attempt, owner, fence = ARGV[1], ARGV[2], tonumber(ARGV[3])
local mode, weight = ARGV[4], tonumber(ARGV[5])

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
  local is_repetition = holder.fence > fence and holder.mode == mode
  if is_repetition then return converted(holder) end
  if holder.fence ~= fence then return { 'lost' } end
  if weight > holder.weight and not can_grow(lock.record, holder) then return { 'refused' } end

  Holders.move_to_record(lock, holder)
  holder.mode = mode
  holder.weight = weight
  Holders.raise_fence(lock, holder, Holders.next_fence(lock.record))
  return converted(holder)
end

local lock, refusal = Lock.read(Lock.keys(1))
if not lock then return refusal end
Handover.expire(lock)
local reply = convert(lock)
Handover.promote(lock)
Commit.run(lock)
return Notifications.mark_if_muted(reply)
