-- Changes a string and releases the lease, only if that is still held.
--
-- KEYS   the five keys of the name (lib/lock.lua), then the key to change
-- ARGV   1 attempt
--        2 owner
--        3 fence
--        4 "set" | "replace": set it, unless it has expired since it was read | "delete"
--        5 the value
--        6 its TTL in milliseconds; 0 keeps the one that it has
-- reply  {1, "written"}
--        {1, "repeated"}: the lease was released before
--        {0, "lost"}: it has ended without a release
--        {0, "forgotten"}: it has ended, and the record no longer says how
--        {"newer", 1}
--
-- One step, because a successor could read between the check and the write. The write comes before the
-- release. A script that is stopped between them still has its lease, so its repetition stores the same
-- value again, which no other holder can have read or changed.
--@acknowledged written
local Clock = require('locks.clock')
local Form = require('locks.form')
local Holders = require('locks.holders')
local Lock = require('locks.lock')
local Notifications = require('locks.notifications')
local Recent = require('locks.recent')
local Release = require('locks.release')

local key = KEYS[6]
local lease = { attempt = ARGV[1], owner = ARGV[2], fence = tonumber(ARGV[3]) }
local change, value, ttl_ms = ARGV[4], ARGV[5], tonumber(ARGV[6])

local function write()
  if change == 'delete' then
    redis.call('DEL', key)
  elseif change == 'replace' then
    redis.call('SET', key, value, 'XX', 'KEEPTTL')
  elseif ttl_ms == 0 then
    redis.call('SET', key, value, 'KEEPTTL')
  else
    redis.call('SET', key, value, 'PX', Form.digits(ttl_ms))
  end
end

-- Returns the status for the reply. "written" means that the write may happen now.
local function find_status(lock)
  local holder = Holders.find_own(lock, lease.attempt, lease.owner)
  if holder then
    -- With another token, the lock was lost with its data and granted again to a late request.
    if holder.fence == lease.fence and holder.expires_at > Clock.now() then return 'written' end
    return 'lost'
  end
  if Recent.has(lock.record.released, lease.attempt) then return 'repeated' end
  -- The lease was probably released, and a plain release would say so. But a failover may have dropped the
  -- grant instead, so this is no proof of the write.
  if Release.was_released(lock.record, lease) then return 'forgotten' end
  return 'lost'
end

local lock, refusal = Lock.read(Lock.keys(1))
if Lock.is_newer(refusal) then return refusal end
if not lock then return { 0, 'lost' } end

local status = find_status(lock)
-- A lost lease is not released: a repetition would take that for the proof of a write.
if status == 'lost' or status == 'forgotten' then return { 0, status } end
if status == 'written' then write() end
-- A repetition runs this too, to continue a handover that has reached a limit.
Release.run(lock, lease)
return Notifications.mark_if_muted({ 1, status })
