-- A lock's waiters, ordered by ticket (join time in microseconds). The first waiter is stored in the record,
-- because every handover needs it. The rest are in a sorted set of queue entries (`keys.queue`), with these
-- scores:
--
--   greater than the first waiter's ticket   a waiter behind it, scored by its ticket
--   from 0 up to that ticket                 the stale entry of a current or former first waiter
--   negative                                 a skipped waiter, scored by its negated ticket (join-queue.lua)
--
-- Changing the first waiter in the record therefore advances the queue without a write to the set. Stale
-- entries are deleted afterward.
--
-- b1fa972's format has fractional tickets, which are truncated where an integer is needed.
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')
local Ttl = require('locks.ttl')
local NewKey = require('locks.create-with-ttl')
local Recent = require('locks.recent-attempts')
local Waiter = require('locks.waiter')

local Queue = {}

-- A skipped waiter's entry can be deleted this long after the waiter joined.
local SKIPPED_WAITER_TTL_MS = 3600000

-- Lower score bound for waiters behind the first. "(" makes it exclusive.
local function behind_first(record)
  return '(' .. Form.digits(record.first.ticket)
end

function Queue.add(lock, ...)
  -- The set exists as long as the record counts waiters in it and its TTL hasn't expired.
  local key_exists = lock.record.waiters_behind > 0 and lock.record.keys_until > Clock.now()
  if key_exists then return redis.call('ZADD', lock.keys.queue, ...) end
  return NewKey.zadd(lock.keys.queue, Ttl.renew_other_keys(lock), ...)
end

function Queue.score(lock, waiter)
  local score = redis.call('ZSCORE', lock.keys.queue, waiter.entry)
  if not score then return nil end
  return tonumber(score)
end

function Queue.is_behind_first(record, score)
  return score ~= nil and record.first ~= nil and score > record.first.ticket
end

-- The waiter count according to the record, which doesn't cost a command.
function Queue.length(record)
  if not record.first then return 0 end
  return record.waiters_behind + 1
end

function Queue.count_behind(lock, ticket)
  local max_score = '+inf'
  if ticket then max_score = Form.digits(ticket) end
  return redis.call('ZCOUNT', lock.keys.queue, behind_first(lock.record), max_score)
end

function Queue.read_behind(lock, offset, count)
  if lock.record.waiters_behind == 0 then return {} end
  local key, from = lock.keys.queue, behind_first(lock.record)
  local reply = redis.call('ZRANGEBYSCORE', key, from, '+inf', 'WITHSCORES', 'LIMIT', offset, count)
  local waiters = {}
  for i = 1, #reply, 2 do
    local entry, ticket = reply[i], tonumber(reply[i + 1])
    if entry ~= lock.entry_to_delete then table.insert(waiters, Waiter.decode(entry, ticket)) end
  end
  return waiters
end

function Queue.read_last(lock, count)
  local waiters = {}
  for _, entry in ipairs(redis.call('ZREVRANGE', lock.keys.queue, 0, count - 1)) do
    table.insert(waiters, Waiter.decode(entry))
  end
  return waiters
end

-- Makes `waiter` the first waiter. Pass nil if the queue is now empty.
function Queue.set_first(record, waiter)
  record.first = waiter
  if not waiter then
    record.roll_call_since = 0
    record.cancelled_waiters = Recent.EMPTY
    return
  end
  record.last_ticket = math.max(record.last_ticket, math.floor(waiter.ticket))
  -- A new first waiter with a channel hasn't been notified of the liveness check yet, so restart its response
  -- window.
  if record.roll_call_since > 0 and waiter.channel then record.roll_call_since = Clock.now() end
end

function Queue.advance(lock)
  local record = lock.record
  -- Read three entries: the new first waiter, one to see whether anyone is behind it, and a spare in case
  -- read_behind omits a waiter that just left the queue.
  local behind = Queue.read_behind(lock, 0, 3)
  -- The new first waiter moves into the record, so its entry in the set is now stale.
  if record.waiters_behind > 0 then lock.has_new_leftovers = true end
  if #behind > 1 then
    -- The count is an estimate, and must not reach 0 while the set has a waiter.
    record.waiters_behind = math.max(record.waiters_behind - 1, 1)
  else
    record.waiters_behind = 0
  end
  Queue.set_first(record, behind[1])
end

-- Removes the waiter from any position. Its entry is deleted only after the record is saved. Deleting the
-- last entry also deletes the sorted set, and the set must exist as long as the saved record counts waiters
-- in it.
function Queue.leave(lock, waiter)
  local record = lock.record
  if record.first and record.first.entry == waiter.entry then return Queue.advance(lock) end
  local score = Queue.score(lock, waiter)
  if not score then return end
  lock.entry_to_delete = waiter.entry
  -- The record counts no waiters in the set, so there's nothing to correct.
  if Queue.length(record) <= 1 then return end
  -- Recount even if this waiter was skipped. `waiters_behind` normally excludes skipped waiters, but still
  -- counts this one if the script that skipped it was interrupted between Queue.skip and the SET.
  record.waiters_behind = Queue.count_behind(lock)
  if Queue.is_behind_first(record, score) then record.waiters_behind = record.waiters_behind - 1 end
end

-- Marks absent waiters as skipped. `waiters` is a contiguous run from the front of the queue, in order.
function Queue.skip(lock, waiters)
  local record = lock.record
  local entries = {}
  for _, waiter in ipairs(waiters) do
    table.insert(entries, Form.digits(-math.floor(waiter.ticket)))
    table.insert(entries, waiter.entry)
  end
  Queue.add(lock, unpack(entries))
  -- The count is an estimate, so don't lower it to 0 here. Queue.advance does that if it reads the set and
  -- finds no more waiters.
  local skipped_behind = #waiters - 1
  if record.waiters_behind > 0 then
    record.waiters_behind = math.max(record.waiters_behind - skipped_behind, 1)
  end
  -- The skipped waiters now have negative scores, so a single advance moves past all of them.
  Queue.advance(lock)
  lock.has_skipped = true
end

-- Deletes entries scored from 0 through `ticket`. The record must be saved first.
function Queue.delete_stale_entries(lock, ticket)
  redis.call('ZREMRANGEBYSCORE', lock.keys.queue, 0, Form.digits(ticket))
end

local function second_of(ticket)
  return math.floor(ticket / 1000000)
end

-- Stale entries are harmless and every command is billed, so don't delete them on every handover. Delete
-- them when the set has no more waiters, or when the new first waiter joined in a different second than the
-- previous one. That costs at most one deletion for all the waiters that joined in the same second.
local function delete_stale_entries_if_due(lock)
  local record = lock.record
  if record.waiters_behind == 0 then
    Queue.delete_stale_entries(lock, record.last_ticket)
  elseif second_of(record.first.ticket) ~= second_of(lock.outlook_before.first.ticket) then
    Queue.delete_stale_entries(lock, record.first.ticket)
  end
end

-- Deletes stale entries after the record is saved.
function Queue.clean_up(lock)
  local key = lock.keys.queue
  if lock.entry_to_delete then redis.call('ZREM', key, lock.entry_to_delete) end
  if lock.has_new_leftovers then delete_stale_entries_if_due(lock) end
  if lock.has_skipped then
    -- Delete skipped waiters that joined more than SKIPPED_WAITER_TTL_MS ago. Their scores range from
    -- -cutoff_ticket to 0.
    local cutoff_ticket = (Clock.now() - SKIPPED_WAITER_TTL_MS) * 1000
    redis.call('ZREMRANGEBYSCORE', key, Form.digits(-cutoff_ticket), '(0')
  end
end

return Queue
