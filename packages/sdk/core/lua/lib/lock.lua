-- A lock is one name while one script works on it: its keys, its record, and what this run has learned.
-- A script reads it, changes `lock.record` in memory, and commits it (commit.lua).
--
-- Two replies refuse a name. `index` is its number among the names of the request, from 1.
--
--   {"kind", kind, capacity, index}   it is another kind of lock, or too small for the weight that is asked
--                                     for; "" and 0 if it is no lock at all
--   {"newer", index}                  a later version wrote its record
local Record = require('locks.record')

local Lock = {}

local KEYS_PER_NAME = 5

-- Further keys may follow those of the names, such as the cancellation keys of the caller (attempts.lua).
-- The keys of a name are recognized by the last of them.
local function count_names()
  local count = 0
  for first = 1, #KEYS, KEYS_PER_NAME do
    if KEYS[first + KEYS_PER_NAME - 1] ~= KEYS[first] .. ':gone' then break end
    count = count + 1
  end
  return count
end

local name_count = count_names()

-- The number of names in KEYS.
function Lock.count()
  return name_count
end

-- The keys of the i-th name in KEYS.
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

-- When the first lease in the record ends, or when the name opens if that is later. 0 if there is neither.
local function next_change(record)
  local earliest
  for _, holder in ipairs(record.holders) do
    if not earliest or holder.expires_at < earliest then earliest = holder.expires_at end
  end
  return math.max(earliest or 0, record.closed_until)
end

-- These values decide when the first waiter should poll. If one changes, it is told again (watchers.lua).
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

-- Returns the lock with this record, or nil and the reply that refuses the name.
function Lock.from_text(keys, text)
  local record, reason = Record.decode(text)
  if reason == 'newer' then return nil, { 'newer', keys.index } end
  if not record then return nil, not_a_lock(keys) end
  return {
    keys = keys,
    record = record,
    -- The text that was read, or last saved. For a name without a record it is the blank text, so that
    -- an extend of such a name, which changes nothing, writes no record.
    saved_text = text,
    -- The set of attempts whose holders were in the record when it was read.
    saved_attempts = collect_attempts(record.holders),
    -- Lock.outlook before this script changed anything.
    outlook_before = Lock.outlook(record),
    -- Whether the name had no record.
    is_new = false,
    -- Whether it had no record, or one of the kind "unused".
    was_unused = false,
    -- The waiter that sent this request, if it is an acquire; and its position, if it is in the queue.
    caller = nil,
    caller_position = nil,
    -- Whether a limit was reached (limits.lua).
    is_unfinished = false,

    -- The rest says what to delete and to publish once the record is saved.

    -- Whether this script has left new leftovers in the queue's set (queue.lua).
    has_new_leftovers = false,
    -- Whether this script has skipped absent waiters.
    has_skipped = false,
    -- An entry to delete from the queue's set.
    entry_to_delete = nil,
    -- Whether to delete both keys of the overflow (overflow.lua).
    is_overflow_cleared = false,
    -- The set of attempts whose entries to delete from the overflow.
    obsolete_holders = {},
    -- The messages to publish: a list of { channel, text } (notifications.lua).
    messages = {},
  }
end

-- The reply of GET for the first name, from Lock.peek until Lock.read takes it. Each command is billed.
local peeked

-- For fast-path.lua. Returns the text of the first name's record, false if it has none, or an error.
function Lock.peek()
  if peeked == nil then peeked = redis.pcall('GET', KEYS[1]) end
  return peeked
end

-- Call this when the fast path has saved the record, or a script has read it by another command.
function Lock.replace_peeked(text)
  peeked = text
end

local function read_text(keys)
  if keys.index > 1 then return redis.pcall('GET', keys.record) end
  local text = Lock.peek()
  peeked = nil
  return text
end

-- Returns the lock, or nil and the reply that refuses the name. An unused name gets `kind` and `capacity`,
-- if they are given.
function Lock.read(keys, kind, capacity)
  local text = read_text(keys)
  -- An error: the key is not a string.
  if type(text) == 'table' then return nil, not_a_lock(keys) end
  local lock, refusal = Lock.from_text(keys, text or Record.blank_text(kind or 'unused', capacity or 1))
  if not lock then return nil, refusal end
  lock.is_new = not text
  lock.was_unused = lock.is_new or lock.record.kind == 'unused'
  if kind and lock.was_unused then
    lock.record.kind = kind
    lock.record.capacity = capacity
  end
  return lock
end

-- The reply to a request that does not match the kind or the capacity of the lock.
function Lock.mismatch(lock)
  return { 'kind', lock.record.kind, lock.record.capacity, lock.keys.index }
end

-- Like Lock.read, but it also refuses a lock of another kind.
function Lock.read_as(keys, kind, capacity)
  local lock, refusal = Lock.read(keys, kind, capacity)
  if lock and lock.record.kind ~= kind then return nil, Lock.mismatch(lock) end
  return lock, refusal
end

-- Whether Lock.read has refused a record of a later version.
function Lock.is_newer(refusal)
  return refusal ~= nil and refusal[1] == 'newer'
end

function Lock.is_caller(lock, waiter)
  return lock.caller ~= nil and lock.caller.entry == waiter.entry
end

return Lock
