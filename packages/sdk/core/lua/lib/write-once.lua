-- Lets a holder write other keys as part of its release, such that a retry gets the original result.
--
-- The result is stored in a receipt, a per-attempt key passed last in KEYS. The receipt outlives the released
-- lease, no matter who acquires the lock next. A script can be interrupted after any command, so it follows
-- four ordered steps. With multiple locks, only the first gets the "writing" marker and the receipt.
--
--   step                               what a retry does if the script was interrupted after this step
--   1. mark the holder as writing      calls `write` with `was_stopped`, which must not apply anything twice
--   2. write                           the same, because the keys don't show who wrote them
--   3. store the status as a receipt   returns the receipt and releases
--   4. release                         returns the receipt
--
-- The marker lives in the record, so it lasts exactly as long as the lease that could write again.
--
-- Statuses, in addition to each script's own failures:
--
--   written     the lease was held and everything was written
--   uncertain   an interrupted execution started writing, and its progress is unknown
--   lost        the lease has ended and there's no receipt
--
-- The calling script passes:
--
--   lease                      { attempt, owner, fence }
--   write(begin, was_stopped)  calls `begin` right before its first write, and returns "written" or a
--                              failure. `was_stopped`: an earlier execution called `begin`
local Clock = require('locks.server-clock')
local FastPath = require('locks.uncontended-mutex-path')
local Form = require('locks.delimited')
local Holders = require('locks.holders')
local Limits = require('locks.script-work-limits')
local Lock = require('locks.lock')
local Release = require('locks.release')
local Save = require('locks.save-record')

local WriteOnce = {}

-- How long a receipt outlives the lease. Clients retry until the lease expires.
local RECEIPT_RETENTION_MS = 60000

-- The status stored by an earlier execution, or false.
local receipt

-- Call this first. Reads the receipt, the first lock's record, and the keys passed as arguments, all in one
-- billed command. Returns only the values of the keys passed in. MGET reports non-string keys as missing.
function WriteOnce.read(...)
  local texts = redis.call('MGET', KEYS[#KEYS], KEYS[1], ...)
  receipt = texts[1]
  Lock.replace_peeked(texts[2])
  return unpack(texts, 3)
end

local function store_receipt(status, expires_at)
  redis.call('SET', KEYS[#KEYS], status, 'PX', Form.digits(expires_at + RECEIPT_RETENTION_MS - Clock.now()))
end

-- Returns the lease's holder if the lease is still valid, or nil. The fencing token must match too. If the
-- server loses the lock's data, a delayed request can acquire the lock again with the same attempt and
-- owner, and only the token shows that it's a different lease.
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

-- Steps 1 to 3. Returns the status.
local function write_if_held(locks, lease, write)
  local holder = find_holder(locks[1], lease)
  if not holder then return 'lost' end

  local function begin()
    holder.is_writing = true
    Save.keeping_ttl(locks[1])
  end

  local status = 'uncertain'
  if holds_the_others(locks, lease) then
    status = write(begin, holder.is_writing)
  elseif not holder.is_writing then
    return 'lost'
  end
  store_receipt(status, holder.expires_at)
  return status
end

-- The fast path (uncontended-mutex-path.lua) for one lock. Returns the status, or nil if it didn't call
-- `write`.
function WriteOnce.run_fast(lease, write)
  local mutex = not receipt and FastPath.find_own(lease)
  if not mutex or tonumber(mutex.fence) ~= lease.fence or FastPath.has_expired(mutex) then return nil end
  local function begin()
    FastPath.begin_write(mutex)
  end
  local status = write(begin, false)
  store_receipt(status, tonumber(mutex.expires_at))
  FastPath.release(mutex)
  return status
end

-- Calls `write` if the lease is valid for the first `count` locks in KEYS, then releases them.
-- Returns {1 if the lease was held or else 0, status} | {"newer", index}.
function WriteOnce.run(count, lease, write)
  Limits.divide(count)
  local locks = {}
  for i = 1, count do
    local lock, rejection = Lock.read(Lock.keys(i))
    if Lock.is_newer(rejection) then return rejection end
    locks[i] = lock or false
  end
  local status = receipt or write_if_held(locks, lease, write)
  for i = 1, count do
    if locks[i] then Release.run(locks[i], lease) end
  end
  if status == 'lost' then return { 0, status } end
  return { 1, status }
end

return WriteOnce
