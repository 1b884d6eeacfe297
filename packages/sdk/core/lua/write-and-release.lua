-- Updates a string and releases the lease, only if the lease is still held and the value is unchanged since
-- it was read.
--
-- KEYS   the lock's five keys (lib/lock.lua), the key to update, and the receipt (lib/write-once.lua)
-- ARGV   1 attempt
--        2 owner
--        3 fence
--        4 digest of the value that was read (lib/value.lua)
--        5 "set" | "delete"
--        6 new value
--        7 its TTL in milliseconds; 0 keeps the existing TTL
-- reply  {1 if the lease was held or else 0, a status from lib/write-once.lua}
--        {1, "conflict"}: the value changed, so nothing was written
--        {"newer", 1}
--
-- Atomic because another client could otherwise read or write between the checks and the write.
--@acknowledged written
local Form = require('locks.delimited')
local Notifications = require('locks.waiter-notifications')
local Value = require('locks.value')
local WriteOnce = require('locks.write-once')

local key = KEYS[6]
local lease = { attempt = ARGV[1], owner = ARGV[2], fence = tonumber(ARGV[3]) }
local read_digest, change, value, ttl_ms = ARGV[4], ARGV[5], ARGV[6], tonumber(ARGV[7])

local current_text = WriteOnce.read(key)

-- Writes a key that MGET reported as missing. Returns true, or false if the key actually exists with another
-- type.
local function create()
  if change == 'delete' then return redis.call('EXISTS', key) == 0 end
  if ttl_ms > 0 then return redis.call('SET', key, value, 'NX', 'PX', Form.digits(ttl_ms)) ~= false end
  return redis.call('SET', key, value, 'NX') ~= false
end

local function write()
  if read_digest == '' then return create() end
  if change == 'delete' then
    redis.call('DEL', key)
  elseif ttl_ms > 0 then
    redis.call('SET', key, value, 'PX', Form.digits(ttl_ms))
  else
    -- Some servers let keys expire mid-script. Without XX, the key would be recreated with no TTL.
    return redis.call('SET', key, value, 'XX', 'KEEPTTL') ~= false
  end
  return true
end

local function is_new_value()
  if change == 'delete' then return redis.call('EXISTS', key) == 0 end
  return current_text == value
end

local function write_if_unchanged(begin, was_stopped)
  if Value.digest(current_text) == read_digest then
    begin()
    if write() then return 'written' end
  end
  -- Report a conflict even if the key already holds the new value, because another client may have written
  -- it (two clients incrementing a counter write the same value). The exception is a retry after an
  -- interrupted execution, which may have done the write itself.
  if not was_stopped then return 'conflict' end
  if is_new_value() then return 'written' end
  return 'uncertain'
end

local status = WriteOnce.run_fast(lease, write_if_unchanged)
if status then return { 1, status } end

return Notifications.mark_if_muted(WriteOnce.run(1, lease, write_if_unchanged))
