-- Changes a string and releases the lease, only if the lease is still held and the key still holds what was
-- read.
--
-- KEYS   the five keys of the name (lib/lock.lua), then the key to change
-- ARGV   1 attempt
--        2 owner
--        3 fence
--        4 the digest of what was read (lib/value.lua)
--        5 "set" | "delete"
--        6 the value
--        7 its TTL in milliseconds; 0 keeps the one that it has
-- reply  {1, "written"}
--        {1, "conflict"}: the key holds something else, so nothing was written
--        {1, "uncertain"}: it holds something else, but a stopped execution may have written before that
--        {1, "repeated"}: the lease was released before, and not with one of these two replies
--        {0, "lost"}: it has ended without a release
--        {0, "forgotten"}: it has ended, and the record no longer says how
--        {"newer", 1}
--
-- One step, because another client could read or write between the checks and the write.
--@acknowledged written
local Clock = require('locks.clock')
local FastPath = require('locks.fast-path')
local Form = require('locks.form')
local Holders = require('locks.holders')
local Lock = require('locks.lock')
local Notifications = require('locks.notifications')
local Recent = require('locks.recent')
local Release = require('locks.release')
local Value = require('locks.value')
local WriteOnce = require('locks.write-once')

local key = KEYS[6]
local lease = { attempt = ARGV[1], owner = ARGV[2], fence = tonumber(ARGV[3]) }
local read_digest, change, value, ttl_ms = ARGV[4], ARGV[5], ARGV[6], tonumber(ARGV[7])

-- Returns whether it has written.
local function write()
  if change == 'delete' then
    redis.call('DEL', key)
  elseif ttl_ms > 0 then
    redis.call('SET', key, value, 'PX', Form.digits(ttl_ms))
  elseif read_digest == '' then
    redis.call('SET', key, value)
  else
    -- Some servers let a key expire while a script runs. It would then come back without a TTL.
    return redis.call('SET', key, value, 'XX', 'KEEPTTL') ~= false
  end
  return true
end

local function is_new_value(current)
  if change == 'delete' then return current[1] == 'missing' end
  return current[2] == value
end

-- Returns the status for the reply. `begin` notes in the record that the holder has begun to write.
local function write_if_unchanged(holder, begin)
  local current = Value.read(key)
  if Value.has_digest(current, read_digest) then
    begin()
    if write() then return 'written' end
    return 'conflict'
  end
  -- The new value alone proves nothing: two clients that add 1 to the same counter write the same.
  if not holder.is_writing then return 'conflict' end
  if is_new_value(current) then return 'written' end
  return 'uncertain'
end

local status
local mutex = FastPath.find_own(lease)
if mutex and tonumber(mutex.fence) == lease.fence and not FastPath.has_expired(mutex) then
  status = write_if_unchanged(mutex, function()
    FastPath.begin_write(mutex)
  end)
end
if status == 'written' then
  FastPath.release(mutex)
  return { 1, status }
end

local function find_ended_status(record)
  if Recent.has(record.released, lease.attempt) then
    return WriteOnce.find_failure(record, lease.attempt) or 'repeated'
  end
  -- The lease was probably released, and a plain release would say so. But a failover may have dropped the
  -- grant instead, so this is no proof of the write.
  if Release.was_released(record, lease) then return 'forgotten' end
  return 'lost'
end

local lock, refusal = Lock.read(Lock.keys(1))
if Lock.is_newer(refusal) then return refusal end
if not lock then return { 0, 'lost' } end

local holder = Holders.find_own(lock, lease.attempt, lease.owner)
if not holder then
  status = find_ended_status(lock.record)
elseif holder.fence == lease.fence and holder.expires_at > Clock.now() then
  -- The fast path may have tried already.
  status = status or write_if_unchanged(holder, function()
    WriteOnce.begin(lock, holder)
  end)
else
  -- It has expired. Or it has another token: the lock was lost with its data, and granted to a late request.
  status = 'lost'
end

-- A lost lease is not released: a repetition would take that for the proof of a write.
if status == 'lost' or status == 'forgotten' then return { 0, status } end
if holder and status ~= 'written' then
  WriteOnce.fail(lock, holder, status)
else
  -- A repetition runs this too, to continue a handover that has reached a limit.
  Release.run(lock, lease)
end
return Notifications.mark_if_muted({ 1, status })
