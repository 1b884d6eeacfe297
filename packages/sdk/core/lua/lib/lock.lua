-- A lock object holds a lock's keys, record, and working state during one script execution. The script reads
-- it, modifies `lock.record` in memory, and commits it (commit.lua).
--
-- Two replies reject a lock name. `index` is the name's 1-based position in the request.
--
--   {"kind", kind, capacity, index}   the lock is a different kind, or too small for the requested weight;
--                                     "" and 0 if the key isn't a lock
--   {"newer", index}                  a newer version wrote the record
local Record = require('locks.lock-record')

local Lock = {}

local KEYS_PER_NAME = 5

-- The locks' keys may be followed by unrelated ones, such as the caller's cancellation keys
-- (ended-attempts.lua). So a group of five keys only counts as a lock if its last key has the expected
-- suffix.
local function count_names()
  local count = 0
  for first = 1, #KEYS, KEYS_PER_NAME do
    if KEYS[first + KEYS_PER_NAME - 1] ~= KEYS[first] .. ':gone' then break end
    count = count + 1
  end
  return count
end

local name_count = count_names()

function Lock.count()
  return name_count
end

function Lock.keys(i)
  local before = KEYS_PER_NAME * (i - 1)
  return {
    index = i,
    record = KEYS[before + 1],
    queue = KEYS[before + 2],
    holders = KEYS[before + 3],
    expiries = KEYS[before + 4],
    cancelled = KEYS[before + 5],
  }
end

local function not_a_lock(keys)
  return { 'kind', '', 0, keys.index }
end

-- When the record's first lease expires or the lock-delay ends, whichever is later. 0 if there's neither.
local function next_change(record)
  local earliest
  for _, holder in ipairs(record.holders) do
    if not earliest or holder.expires_at < earliest then earliest = holder.expires_at end
  end
  return math.max(earliest or 0, record.closed_until)
end

-- These values determine when the first waiter should poll. If any changes, the waiter is notified again
-- (lease-expiry-watchers.lua).
function Lock.outlook(record)
  return {
    first = record.first,
    next_change = next_change(record),
    overflow_weight = record.overflow_weight,
    roll_call_since = record.roll_call_since,
  }
end

local function collect_attempts(holders)
  local attempts = {}
  for _, holder in ipairs(holders) do
    attempts[holder.attempt] = true
  end
  return attempts
end

-- Returns the lock for this serialized record, or nil and a rejection reply.
function Lock.from_text(keys, text)
  local record, reason = Record.decode(text)
  if reason == 'newer' then return nil, { 'newer', keys.index } end
  if not record then return nil, not_a_lock(keys) end
  return {
    keys = keys,
    record = record,
    -- The serialized record as last read or saved. Saving is skipped if the text hasn't changed. If there's
    -- no record, this is Record.blank_text, so an extend that changes nothing doesn't create one.
    saved_text = text,
    -- The set of attempts whose holders were in the record when it was read.
    saved_attempts = collect_attempts(record.holders),
    -- Lock.outlook before this script changed anything.
    outlook_before = Lock.outlook(record),
    -- Whether the lock had no record.
    is_new = false,
    -- Whether it had no record, or one of kind "unused".
    was_unused = false,
    -- For an acquire, the requesting waiter and its position, if queued.
    caller = nil,
    caller_position = nil,
    -- Whether a limit was reached (script-work-limits.lua).
    is_unfinished = false,
    -- For a release, how long the lease was held, if known (release.lua).
    turn_ms = nil,

    -- The remaining fields track what to delete and publish after saving the record.

    -- Whether this script left new stale entries in the queue's sorted set (queue.lua).
    has_new_leftovers = false,
    has_skipped = false,
    entry_to_delete = nil,
    -- Whether to delete both overflow keys (holder-overflow.lua).
    is_overflow_cleared = false,
    -- The set of attempts to delete from the overflow.
    obsolete_holders = {},
    -- A list of { channel, text } to publish (waiter-notifications.lua).
    messages = {},
  }
end

-- Caches the first lock's GET reply from Lock.peek until Lock.read consumes it, since every command is
-- billed.
local peeked

-- For uncontended-mutex-path.lua. Returns the first lock's serialized record, false if there's none, or an
-- error.
function Lock.peek()
  if peeked == nil then peeked = redis.pcall('GET', KEYS[1]) end
  return peeked
end

-- Updates the cached record. Call this after the fast path saves the record, or after a script reads the
-- record without using Lock.peek.
function Lock.replace_peeked(text)
  peeked = text
end

local function read_text(keys)
  if keys.index > 1 then return redis.pcall('GET', keys.record) end
  local text = Lock.peek()
  peeked = nil
  return text
end

-- Returns the lock, or nil and a rejection reply. If the lock name is unused and `kind` and `capacity` are
-- provided, they're set in the record.
function Lock.read(keys, kind, capacity)
  local text = read_text(keys)
  -- GET returned an error: the key isn't a string.
  if type(text) == 'table' then return nil, not_a_lock(keys) end
  local lock, rejection = Lock.from_text(keys, text or Record.blank_text(kind or 'unused', capacity or 1))
  if not lock then return nil, rejection end
  lock.is_new = not text
  lock.was_unused = lock.is_new or lock.record.kind == 'unused'
  if kind and lock.was_unused then
    lock.record.kind = kind
    lock.record.capacity = capacity
  end
  return lock
end

function Lock.mismatch(lock)
  return { 'kind', lock.record.kind, lock.record.capacity, lock.keys.index }
end

function Lock.read_as(keys, kind, capacity)
  local lock, rejection = Lock.read(keys, kind, capacity)
  if lock and lock.record.kind ~= kind then return nil, Lock.mismatch(lock) end
  return lock, rejection
end

function Lock.is_newer(rejection)
  return rejection ~= nil and rejection[1] == 'newer'
end

function Lock.is_caller(lock, waiter)
  return lock.caller ~= nil and lock.caller.entry == waiter.entry
end

return Lock
