-- Revokes one or all of a lock's leases, regardless of owner, and hands the lock over to its waiters.
--
-- KEYS   the lock's five keys (lib/lock.lua)
-- ARGV   1 call ID, so that a retry doesn't revoke a later lease
--        2 lease to revoke: its attempt's SHA-1 or its fencing token; omit to revoke all
-- reply  1: a lease was revoked | 0: there was none | {"kind", kind, capacity, 1} | {"newer", 1}
--
-- Atomic so that it revokes exactly the leases it found, never the next holder's.
local Commit = require('locks.commit')
local Form = require('locks.delimited')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Limits = require('locks.script-work-limits')
local Lock = require('locks.lock')
local Overflow = require('locks.holder-overflow')
local Recent = require('locks.recent-attempts')

local call_id, wanted = ARGV[1], ARGV[2]
-- The call ID is stored in `record.broken` so that a retry gets the same reply. The prefix records whether a
-- lease was revoked.
local mark_if_broken, mark_if_none = '!' .. call_id, '.' .. call_id

local function find_wanted(holders)
  for _, holder in ipairs(holders) do
    if Form.digits(holder.fence) == wanted or redis.sha1hex(holder.attempt) == wanted then return holder end
  end
  return nil
end

-- Holders can't be looked up by hash or fencing token, so this may scan all of them. The scan needs no
-- limit, because it's read-only and safe to interrupt.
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

local lock, rejection = Lock.read(Lock.keys(1))
if not lock then return rejection end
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
