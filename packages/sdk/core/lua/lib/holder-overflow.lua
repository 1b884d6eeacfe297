-- When the record has more than MAX_IN_RECORD holders, the oldest move to the overflow: a hash keyed by
-- attempt (`keys.holders`) and a set sorted by expiry (`keys.expiries`). A holder moves back when its lease
-- changes.
--
-- The record determines which overflow entries are valid, so saving the record with one SET still commits
-- every change:
--
--   * A holder is copied to the overflow before the SET. The copy is ignored while the holder is in the
--     record.
--   * A holder added by this script can't move yet. If the script stopped before the SET, the stored record
--     wouldn't list that holder, so the copy would be treated as valid.
--   * Listing a holder in `record.hidden` removes it from the overflow. Its entry is deleted after the SET.
--   * While `record.overflow_weight` is 0, both keys are ignored.
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')
local Ttl = require('locks.ttl')
local Limits = require('locks.script-work-limits')
local NewKey = require('locks.create-with-ttl')

local Overflow = {}

local MAX_IN_RECORD = 8
-- How many holders stay in the record after a move to the overflow. This leaves spare room, so the next few
-- grants don't each trigger another move.
local LEFT_IN_RECORD = 4
local MAX_HIDDEN = 16
-- Lua's `unpack` fails at about 8,000 values.
local MAX_DELETED_PER_COMMAND = 1000

local ENTRY = {
  separator = ' ',
  fields = {
    { 'expires_at', tonumber },
    { 'fence', tonumber },
    { 'owner', tostring },
    { 'weight', tonumber },
    { 'mode', tostring },
    { 'lock_delay_ms', tonumber },
    { 'metadata', tostring },
  },
}

local function decode(attempt, entry)
  local holder = Form.decode(ENTRY, entry)
  holder.attempt = attempt
  return holder
end

local function is_ignored(record, attempt)
  for _, holder in ipairs(record.holders) do
    if holder.attempt == attempt then return true end
  end
  return record.overflow_weight == 0 or record.hidden[attempt] == true
end

function Overflow.find(lock, attempt)
  if is_ignored(lock.record, attempt) then return nil end
  local entry = redis.call('HGET', lock.keys.holders, attempt)
  if not entry then return nil end
  return decode(attempt, entry)
end

-- Reads a page of entries that expire by `max_expiry` (a score string), in expiry order. Returns the valid
-- holders and whether there may be more. Marks ignored entries for deletion.
function Overflow.read(lock, max_expiry, offset, count)
  if lock.record.overflow_weight == 0 then return {}, false end
  local attempts = redis.call('ZRANGEBYSCORE', lock.keys.expiries, '-inf', max_expiry, 'LIMIT', offset, count)
  if #attempts == 0 then return {}, false end
  local entries = redis.call('HMGET', lock.keys.holders, unpack(attempts))
  local holders = {}
  for i, attempt in ipairs(attempts) do
    if entries[i] and not is_ignored(lock.record, attempt) then
      table.insert(holders, decode(attempt, entries[i]))
    else
      lock.obsolete_holders[attempt] = true
    end
  end
  return holders, #attempts == count
end

function Overflow.next_expiry(lock, from)
  if lock.record.overflow_weight == 0 then return nil end
  local key = lock.keys.expiries
  local earliest = redis.call('ZRANGEBYSCORE', key, Form.digits(from), '+inf', 'WITHSCORES', 'LIMIT', 0, 1)
  if #earliest == 0 then return nil end
  return tonumber(earliest[2])
end

function Overflow.clear(lock)
  if lock.record.overflow_weight == 0 then return end
  lock.record.overflow_weight = 0
  lock.record.hidden = {}
  lock.is_overflow_cleared = true
end

-- Returns expired holders, and whether there may be more than this script can process.
function Overflow.find_expired(lock)
  local earliest = Overflow.next_expiry(lock, 0)
  if not earliest then
    -- There's no overflow, or its keys were lost. Free its weight so the capacity doesn't leak.
    Overflow.clear(lock)
    return {}, false
  end
  if earliest > Clock.now() then return {}, false end
  return Overflow.read(lock, Form.digits(Clock.now()), 0, Limits.expiries)
end

function Overflow.hide(lock, attempt)
  if lock.record.overflow_weight > 0 then lock.record.hidden[attempt] = true end
end

function Overflow.remove(lock, holder)
  local record = lock.record
  local is_last = holder.weight >= record.overflow_weight
  if is_last then return Overflow.clear(lock) end
  record.overflow_weight = record.overflow_weight - holder.weight
  record.hidden[holder.attempt] = true
  lock.obsolete_holders[holder.attempt] = true
end

local function delete_entries(lock, attempts)
  for first = 1, #attempts, MAX_DELETED_PER_COMMAND do
    local last = math.min(first + MAX_DELETED_PER_COMMAND - 1, #attempts)
    redis.call('HDEL', lock.keys.holders, unpack(attempts, first, last))
    redis.call('ZREM', lock.keys.expiries, unpack(attempts, first, last))
  end
end

-- Keeps `record.hidden` small. Call before saving the record.
--
-- An attempt can leave `hidden` only once its overflow entry is gone. The script that hid the attempt may
-- have been interrupted before deleting the entry, so delete the entry again here.
--
-- Attempts in `obsolete_holders` stay hidden. The stored record may still count them as holders, so their
-- entries can only be deleted after the SET.
function Overflow.forget_hidden(lock)
  local attempts = {}
  for attempt in pairs(lock.record.hidden) do
    if not lock.obsolete_holders[attempt] then table.insert(attempts, attempt) end
  end
  if #attempts <= MAX_HIDDEN then return end
  delete_entries(lock, attempts)
  for _, attempt in ipairs(attempts) do
    lock.record.hidden[attempt] = nil
  end
end

local function copy_oldest(lock, count)
  local keys = lock.keys
  local entries, expiries = {}, {}
  for i = 1, count do
    local holder = lock.record.holders[i]
    table.insert(entries, holder.attempt)
    table.insert(entries, Form.encode(ENTRY, holder))
    table.insert(expiries, Form.digits(holder.expires_at))
    table.insert(expiries, holder.attempt)
  end
  local ttl_ms = Ttl.renew_other_keys(lock)
  if lock.record.overflow_weight > 0 then
    redis.call('HSET', keys.holders, unpack(entries))
    redis.call('ZADD', keys.expiries, unpack(expiries))
  else
    -- The keys were ignored until now, and may contain entries from an interrupted script.
    redis.call('DEL', keys.holders, keys.expiries)
    NewKey.hset(keys.holders, ttl_ms, unpack(entries))
    NewKey.zadd(keys.expiries, ttl_ms, unpack(expiries))
  end
end

local function count_movable(lock)
  local holders = lock.record.holders
  local max_count = #holders - LEFT_IN_RECORD
  for i = 1, max_count do
    -- Holders added by this script are at the end of the list.
    if not lock.saved_attempts[holders[i].attempt] then return i - 1 end
  end
  return max_count
end

-- Moves the oldest holders out of a full record before it's saved.
function Overflow.make_room(lock)
  local record = lock.record
  if #record.holders <= MAX_IN_RECORD then return end
  -- This script will delete the overflow keys after the SET, which would lose any holders moved there now.
  -- Leave the move to the next script.
  if lock.is_overflow_cleared then return end
  local count = count_movable(lock)
  if count == 0 then return end
  copy_oldest(lock, count)
  for _ = 1, count do
    local holder = table.remove(record.holders, 1)
    record.overflow_weight = record.overflow_weight + holder.weight
    -- The entry was just written and is now valid, so it must not be hidden or deleted.
    record.hidden[holder.attempt] = nil
    lock.obsolete_holders[holder.attempt] = nil
  end
end

-- Deletes stale entries after the record is saved.
function Overflow.clean_up(lock)
  local attempts = {}
  for attempt in pairs(lock.obsolete_holders) do
    table.insert(attempts, attempt)
  end
  if lock.is_overflow_cleared then
    redis.call('DEL', lock.keys.holders, lock.keys.expiries)
  elseif #attempts > 0 then
    delete_entries(lock, attempts)
  end
  lock.is_overflow_cleared = false
  lock.obsolete_holders = {}
end

return Overflow
