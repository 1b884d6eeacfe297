-- Lets a holder write other keys with its release, so that a repeated request learns what the first one did.
--
-- A script can be stopped between a write and the release, and the keys do not show who wrote them. So the
-- record says first that this holder has begun to write. A release usually proves the writes. If they failed,
-- the list of releases also gets "+<status>:<attempt>". That entry is the newer of the two, so it is listed
-- for as long as the release. No attempt begins with "+". Of several names, the first keeps these notes.
--
-- The statuses, besides the failures that a script adds:
--
--   written     the lease was held, and everything is written
--   uncertain   a stopped execution had begun to write, and it is unknown how far it came
--   repeated    the lease was released before, and without a failure
--   lost        it has ended without a release
--   forgotten   it has ended, and the record no longer says how
--
-- A script passes two things:
--
--   lease                      { attempt, owner, fence }
--   write(begin, was_stopped)  calls `begin` right before its first write, and returns "written" or a
--                              failure. `was_stopped`: an earlier execution has called `begin`
local Clock = require('locks.clock')
local Commit = require('locks.commit')
local FastPath = require('locks.fast-path')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Limits = require('locks.limits')
local Lock = require('locks.lock')
local Recent = require('locks.recent')
local Release = require('locks.release')
local Save = require('locks.save')

local WriteOnce = {}

-- The holder of a lease that is still valid, or nil. A holder with another token does not count: the lock was
-- lost with its data, and then granted to a late request.
local function find_holder(lock, lease)
  local holder = lock and Holders.find_own(lock, lease.attempt, lease.owner)
  if holder and holder.fence == lease.fence and holder.expires_at > Clock.now() then return holder end
  return nil
end

local function holds_the_others(locks, lease)
  for i = 2, #locks do
    if not find_holder(locks[i], lease) then return false end
  end
  return true
end

local function find_failure(record, attempt)
  for status, failed_attempt in string.gmatch(',' .. record.released, ',%+([^:,]+):([^,]+)') do
    if failed_attempt == attempt then return status end
  end
  return nil
end

local function release_with_failure(lock, holder, status)
  Holders.release(lock, holder)
  lock.record.released = Recent.add(lock.record.released, '+' .. status .. ':' .. holder.attempt)
  Handover.catch_up(lock)
  Commit.run(lock)
end

-- Returns the status of a lease that is no longer valid. It does not release an expired lease: a repetition
-- would take that for the proof of a write.
local function answer_ended(lock, lease)
  if not lock or Holders.find_own(lock, lease.attempt, lease.owner) then return 'lost' end
  if Recent.has(lock.record.released, lease.attempt) then
    local status = find_failure(lock.record, lease.attempt) or 'repeated'
    -- This continues a handover that has reached a limit.
    Release.run(lock, lease)
    return status
  end
  -- The lease was probably released, and a plain release would say so. But a failover may have dropped the
  -- grant instead, so this is no proof of the write.
  if Release.was_released(lock.record, lease) then return 'forgotten' end
  return 'lost'
end

local function write_and_release_first(locks, lease, write, failure)
  local lock = locks[1]
  local holder = find_holder(lock, lease)
  if not holder then return answer_ended(lock, lease) end

  local function begin()
    holder.is_writing = true
    Save.keeping_ttl(lock)
  end

  local status = 'lost'
  if failure then
    status = failure
  elseif holds_the_others(locks, lease) then
    status = write(begin, holder.is_writing)
  elseif holder.is_writing then
    status = 'uncertain'
  end
  if status == 'written' then
    Release.run(lock, lease)
  else
    release_with_failure(lock, holder, status)
  end
  return status
end

-- The fast path (fast-path.lua) for one name. Returns "written" if it has written and released, a failure
-- that WriteOnce.run must still note, or nil if it has not called `write`.
function WriteOnce.run_fast(lease, write)
  local mutex = FastPath.find_own(lease)
  if not mutex or tonumber(mutex.fence) ~= lease.fence or FastPath.has_expired(mutex) then return nil end
  local function begin()
    FastPath.begin_write(mutex)
  end
  local status = write(begin, false)
  if status == 'written' then FastPath.release(mutex) end
  return status
end

-- Calls `write` if the lease is valid for the first `count` names in KEYS, and releases them. `failure` is
-- that of WriteOnce.run_fast, if any. Returns {1 if the lease was held or else 0, status} | {"newer", index}.
function WriteOnce.run(count, lease, write, failure)
  Limits.divide(count)
  local locks = {}
  for i = 1, count do
    local lock, refusal = Lock.read(Lock.keys(i))
    if Lock.is_newer(refusal) then return refusal end
    locks[i] = lock or false
  end
  local status = write_and_release_first(locks, lease, write, failure)
  for i = 2, count do
    if locks[i] then Release.run(locks[i], lease) end
  end
  if status == 'lost' or status == 'forgotten' then return { 0, status } end
  return { 1, status }
end

return WriteOnce
