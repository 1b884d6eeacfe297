-- Lists locks, one per row. It's read-only: expired leases are omitted, but no waiters are served. Also omits
-- keys that aren't locks or were written by a newer version.
--
-- KEYS   five keys per lock (lib/lock.lua); or only unused keys, to scan for locks
-- ARGV   only for a scan:
--        1 cursor
--        2 pattern
--        3 approximate number of locks to find
-- reply  {next cursor, now, rows}
--
--        rows  {key, kind, capacity, used, holders, waiters, fence, then for the first lease to expire:
--               SHA-1 of the attempt or "", expiry, fence, mode, metadata, renewed at or 0, ...}
--@plain
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')
local Holders = require('locks.holders')
local Listing = require('locks.list-holders')
local Lock = require('locks.lock')
local Queue = require('locks.queue')

local cursor, pattern, wanted_count = ARGV[1], ARGV[2], tonumber(ARGV[3])

local MAX_SCANS = 10

local rows, row_count, seen_keys = {}, 0, {}

local function read_lock(key)
  local text = redis.pcall('GET', key)
  -- WRONGTYPE only means that the key isn't a lock, so skip the key. Raise any other error so that the
  -- client sees it. For example, the server may forbid reading keys that aren't in KEYS.
  if type(text) == 'table' and not string.find(text.err, 'WRONGTYPE', 1, true) then error(text.err) end
  if type(text) ~= 'string' then return nil end
  local keys = { record = key, holders = key .. ':holders', expiries = key .. ':expiries' }
  local lock = Lock.from_text(keys, text)
  return lock
end

local function count_holders(lock)
  if lock.record.overflow_weight == 0 then return #lock.record.holders end
  local after_now = '(' .. Form.digits(Clock.now())
  return #lock.record.holders + redis.call('ZCOUNT', lock.keys.expiries, after_now, '+inf')
end

local function holder_columns(holder)
  if not holder then return { '', 0, 0, '', '-', 0 } end
  local hash = redis.sha1hex(holder.attempt)
  return { hash, holder.expires_at, holder.fence, holder.mode, holder.metadata, holder.renewed_at or 0 }
end

local function add_row(key)
  if seen_keys[key] then return end
  seen_keys[key] = true
  local lock = read_lock(key)
  if not lock or lock.record.kind == 'unused' then return end
  local record = lock.record
  -- In memory only; this script never commits.
  Holders.expire(lock)
  Listing.append(rows, { key, record.kind, record.capacity, Holders.used_weight(record) })
  Listing.append(rows, { count_holders(lock), Queue.length(record), record.fence })
  Listing.append(rows, holder_columns(Listing.holders(lock, 1)[1]))
  row_count = row_count + 1
end

local function search()
  for _ = 1, MAX_SCANS do
    local keys
    cursor, keys = unpack(redis.call('SCAN', cursor, 'MATCH', pattern, 'COUNT', wanted_count))
    for _, key in ipairs(keys) do
      add_row(key)
    end
    if cursor == '0' or row_count >= wanted_count then return end
  end
end

if Lock.count() == 0 then search() end
for i = 1, Lock.count() do
  add_row(Lock.keys(i).record)
end
return { cursor, Clock.now(), rows }
