-- Revokes the selected leases of a lock, regardless of owner, and hands the lock over to its waiters.
--
-- KEYS   the lock's five keys (lib/lock.lua)
-- ARGV   1 call ID, so that a retry gets the same reply
--        2 one lease, by its attempt's SHA-1 or its fencing token
--          or "<=" and a token from last-fence.lua, for every lease up to that token
-- reply  1: a lease was revoked | 0: there was none | {"kind", kind, capacity, 1} | {"newer", 1}
--
-- Atomic so that it revokes exactly the leases it found, never the next holder's.
local Commit = require('locks.commit')
local Form = require('locks.delimited')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Lock = require('locks.lock')
local Recent = require('locks.recent-attempts')

local call_id, wanted = ARGV[1], ARGV[2]
-- The call ID is stored in `record.broken` so that a retry gets the same reply. The prefix records whether a
-- lease was revoked.
local mark_if_broken, mark_if_none = '!' .. call_id, '.' .. call_id

local function is_wanted(holder)
  return Form.digits(holder.fence) == wanted or redis.sha1hex(holder.attempt) == wanted
end

local function break_leases(lock)
  local max_fence = string.match(wanted, '^<=(%d+)$')
  if max_fence then return Holders.break_up_to(lock, tonumber(max_fence)) end
  local holder = Holders.search(lock, is_wanted)
  if holder then Holders.break_lease(lock, holder) end
  return holder ~= nil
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
