-- Gives this server's vote for one or several names to a try, if all of them are free; otherwise for none.
-- A vote is a lease of a mutex on this server.
--
-- KEYS   five keys for each name (lib/lock.lua); the cancellation keys of the attempt and of the try
--        (lib/attempts.lua); last, the membership (lib/membership.lua)
-- ARGV   1 queue entry (lib/waiter.lua), the same for all names; its owner is that of a try (lib/tries.lua)
--        2 the epoch, in case a recovery begins  3 how long a recovery takes, in ms
--        4 "lossy" or "durable": what a restart does to the data
--        5 the fencing token that the client proposes
-- reply  {epoch, "granted", remaining ms, owner, now, the fence of each name ...}
--        {epoch, "held", index of the busy name, free in ms, ms since its latest grant, now}
--        {epoch, "barred", ms until it can be admitted}: the server is recovering
--        {epoch, "ended"} | {"kind", kind, capacity, index} | {"newer", index}
--
-- One step, because the server must not lose its data between the membership check and the vote.
--@acknowledged voted
local Attempts = require('locks.attempts')
local Clock = require('locks.clock')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Limits = require('locks.limits')
local Lock = require('locks.lock')
local Membership = require('locks.membership')
local Tries = require('locks.tries')
local Waiter = require('locks.waiter')

local candidate = Waiter.decode(ARGV[1])
local client = { new_epoch = ARGV[2], recovery_ms = tonumber(ARGV[3]), restarts = ARGV[4] }
local proposed_fence = tonumber(ARGV[5])

-- A proposal that is further ahead of the clock is ignored, since the record would be kept for as long.
local MAX_AHEAD_MICROS = 10000000

-- The vote that another try of the same client has, or nil.
local function find_other_try(lock)
  local holder = Holders.find(lock, candidate.attempt)
  if not holder or holder.owner == candidate.owner then return nil end
  if not Tries.are_of_one_client(holder.owner, candidate.owner) then return nil end
  return holder
end

-- Whether the attempt has ended, this try was withdrawn, or a later try has replaced it.
local function has_ended(lock)
  if Attempts.has_ended(lock, candidate.attempt) then return true end
  if Attempts.has_ended(lock, candidate.owner) then return true end
  local other_try = find_other_try(lock)
  return other_try ~= nil and other_try.owner > candidate.owner
end

local function has_all_votes(locks)
  for _, lock in ipairs(locks) do
    if not Holders.find(lock, candidate.attempt) then return false end
  end
  return true
end

local function find_busy(locks)
  for _, lock in ipairs(locks) do
    if lock.record.first or not Holders.has_room(lock.record, candidate) then return lock end
  end
  return nil
end

-- The proposed token, unless this server knows one that is as great: then the next after that. If all servers
-- accept the proposal, the client needs no write-back (write-back.lua).
local function choose_fence(member, lock)
  local latest = math.max(lock.record.fence, member.min_fence)
  -- If the clock was set back, a forgotten name may have had any token that the server has given.
  if lock.is_new then latest = math.max(latest, member.max_fence) end
  if proposed_fence > Clock.micros() + MAX_AHEAD_MICROS then return math.max(latest + 1, Clock.micros()) end
  return math.max(latest + 1, proposed_fence)
end

local function give_votes(member, locks)
  local fence = 0
  for _, lock in ipairs(locks) do
    fence = math.max(fence, choose_fence(member, lock))
  end
  Membership.note_fence(member, fence)
  local reply = { member.epoch, 'granted', candidate.ttl_ms, candidate.owner, Clock.now() }
  for _, lock in ipairs(locks) do
    Holders.grant(lock, candidate, candidate.ttl_ms, fence)
    Commit.run(lock)
    table.insert(reply, fence)
  end
  return reply
end

-- A repetition, perhaps by another client. As for any acquire, "granted" means the whole TTL from now.
local function confirm_votes(member, locks)
  local owner = Holders.find(locks[1], candidate.attempt).owner
  local reply = { member.epoch, 'granted', candidate.ttl_ms, owner, Clock.now() }
  for _, lock in ipairs(locks) do
    local holder = Holders.find(lock, candidate.attempt)
    if holder.owner ~= candidate.owner then Tries.mark_as_shared(lock, holder.owner) end
    Holders.extend(lock, holder, candidate.ttl_ms)
    Commit.run(lock)
    table.insert(reply, holder.fence)
  end
  return reply
end

local member = Membership.check(client)
if not member then return { 'newer' } end
if member.state ~= Membership.VOTING then
  return { member.epoch, member.state, Membership.recovers_in(member) }
end

Limits.divide(Lock.count())
local locks = {}
for i = 1, Lock.count() do
  local lock, refusal = Lock.read_as(Lock.keys(i), 'mutex', 1)
  if not lock then return refusal end
  Handover.catch_up(lock)
  -- An unused name must not become a mutex unless it is granted.
  if not lock.was_unused then Commit.run(lock) end
  if has_ended(lock) then return { member.epoch, 'ended' } end
  -- An earlier try has failed, but its withdrawal has not arrived here.
  local earlier_try = find_other_try(lock)
  if earlier_try then Holders.remove(lock, earlier_try) end
  locks[i] = lock
end

if has_all_votes(locks) then return confirm_votes(member, locks) end
local busy = find_busy(locks)
if not busy then return give_votes(member, locks) end
local free_in, granted_ago = Holders.free_in(busy), Holders.last_granted_ago(busy.record)
return { member.epoch, 'held', busy.keys.index, free_in, granted_ago, Clock.now() }
