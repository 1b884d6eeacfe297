-- Makes leases last at least their TTL from now.
--
-- KEYS   five keys for each lease (lib/lock.lua)
-- ARGV   three for each lease: attempt, owner, TTL in ms
--        then, optionally, a minimum fencing token for each lease. acquireAll uses it to give one token to
--        names that it has taken one by one
-- reply  for each lease: its remaining ms
--        | 0: not held by that owner, or the minimum token is refused
--        | -1: a later version wrote the record
--
-- One step, because between the owner check and the write the lock could pass to somebody else.
--@acknowledged extended
local Clock = require('locks.clock')
local Commit = require('locks.commit')
local FastPath = require('locks.fast-path')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Limits = require('locks.limits')
local Lock = require('locks.lock')
local Notifications = require('locks.notifications')

local NOT_HELD, UNREADABLE = 0, -1
-- A fencing token is also a time (Holders.next_fence). One far in the future would keep the record alive
-- until then (lib/lifetimes.lua). So a minimum token that is more than a day ahead is refused.
local MAX_AHEAD_MICROS = 86400000000

-- One lease, without a minimum token.
local mutex = #ARGV == 3 and FastPath.find_own({ attempt = ARGV[1], owner = ARGV[2] })
if mutex and not FastPath.has_expired(mutex) then return { FastPath.extend(mutex, tonumber(ARGV[3])) } end

local function lease_at(i)
  local attempt, owner, ttl_ms = unpack(ARGV, 3 * i - 2, 3 * i)
  local min_fence = ARGV[3 * Lock.count() + i] or 0
  return { attempt = attempt, owner = owner, ttl_ms = tonumber(ttl_ms), min_fence = tonumber(min_fence) }
end

local function extend(lock, lease)
  local holder = Holders.find_own(lock, lease.attempt, lease.owner)
  -- An expired lease can still be there if more have expired than one script ends (lib/limits.lua).
  if not holder or holder.expires_at <= Clock.now() then return NOT_HELD end
  if lease.min_fence > Clock.micros() + MAX_AHEAD_MICROS then return NOT_HELD end
  Holders.extend(lock, holder, lease.ttl_ms)
  Holders.raise_fence(lock, holder, lease.min_fence)
  -- A request with a minimum token is the last step of acquireAll, and not a renewal.
  local is_renewal = lease.min_fence == 0
  -- inspect.lua shows this time.
  if is_renewal then holder.renewed_at = Clock.now() end
  return holder.expires_at - Clock.now()
end

Limits.divide(Lock.count())
local reply = {}
for i = 1, Lock.count() do
  local lock, refusal = Lock.read(Lock.keys(i))
  if lock then
    Handover.catch_up(lock)
    reply[i] = extend(lock, lease_at(i))
    Commit.run(lock)
  elseif Lock.is_newer(refusal) then
    reply[i] = UNREADABLE
  else
    reply[i] = NOT_HELD
  end
end
return Notifications.mark_if_muted(reply)
