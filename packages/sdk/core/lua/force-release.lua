-- Ends all leases of a name, or one of them, without their owners, and passes the lock on.
--
-- KEYS   the five keys of the name (lib/lock.lua)
-- ARGV   1 an id of this call, so that a repetition does not end a later lease
--        2 the lease to end: the SHA-1 of its attempt, or its fencing token; missing for all leases
-- reply  1: a lease was broken | 0: there was none | {"kind", kind, capacity, 1} | {"newer", 1}
--
-- One step, so that it ends exactly the leases that it found, and never that of the next holder.
local Commit = require('locks.commit')
local Form = require('locks.form')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Limits = require('locks.limits')
local Lock = require('locks.lock')
local Overflow = require('locks.overflow')
local Recent = require('locks.recent')

local call_id, wanted = ARGV[1], ARGV[2]
-- The call is remembered among the broken attempts, with a prefix that says what it did.
local mark_if_broken, mark_if_none = '!' .. call_id, '.' .. call_id

local function find_wanted(holders)
  for _, holder in ipairs(holders) do
    if Form.digits(holder.fence) == wanted or redis.sha1hex(holder.attempt) == wanted then return holder end
  end
  return nil
end

-- Holders are stored by attempt, so this search has no limit. It writes nothing, and can safely be stopped.
local function search(lock)
  local found = find_wanted(lock.record.holders)
  local offset, has_more = 0, true
  while not found and has_more do
    local page
    page, has_more = Overflow.read(lock, '+inf', offset, Limits.reads)
    found = find_wanted(page)
    offset = offset + Limits.reads
  end
  return found
end

-- Returns whether there was a lease to break.
local function break_leases(lock)
  if wanted then
    local holder = search(lock)
    if not holder then return false end
    Holders.break_lease(lock, holder)
  else
    if Holders.used_weight(lock.record) == 0 then return false end
    Holders.break_all(lock)
  end
  return true
end

local lock, refusal = Lock.read(Lock.keys(1))
if not lock then return refusal end
local record = lock.record
if Recent.has(record.broken, mark_if_broken) then return 1 end
if Recent.has(record.broken, mark_if_none) then return 0 end

Handover.expire(lock)
local has_broken = break_leases(lock)
local mark = mark_if_none
if has_broken then mark = mark_if_broken end
record.broken = Recent.add(record.broken, mark)
Handover.promote(lock)
Commit.run(lock)
return Form.flag(has_broken)
