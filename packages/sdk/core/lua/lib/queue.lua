-- The waiters of a lock, in the order of their tickets. The first one is in the record, because every
-- handover needs it. The others are in a sorted set of queue entries (`keys.queue`), where the score is
--
--   greater than the first waiter's ticket   for a waiter behind it: its ticket
--   from 0 up to that ticket                 for a leftover: the entry of a waiter that is or was the first
--   negative                                 for a waiter that was skipped: minus its ticket (join.lua)
--
-- So the queue advances with the SET of the record alone, and leftovers are deleted afterwards.
--
-- Legacy builds wrote tickets with a fraction. Where a whole number is needed, it is cut off.
local Clock = require('locks.clock')
local Form = require('locks.form')
local Lifetimes = require('locks.lifetimes')
local NewKey = require('locks.new-key')
local Recent = require('locks.recent')
local Waiter = require('locks.waiter')

local Queue = {}

-- The age at which a skipped waiter's entry may be deleted, counted from when it joined.
local SKIPPED_MS = 3600000

-- The lower bound of the scores behind the first waiter. "(" excludes the bound itself.
local function behind_first(record)
  return '(' .. Form.digits(record.first.ticket)
end

-- ZADD with these arguments, which creates the set with its TTL if it may not exist.
function Queue.add(lock, ...)
  -- The set exists while the record counts waiters in it and its TTL has not run out.
  local key_exists = lock.record.waiters_behind > 0 and lock.record.keys_until > Clock.now()
  if key_exists then return redis.call('ZADD', lock.keys.queue, ...) end
  return NewKey.zadd(lock.keys.queue, Lifetimes.renew_other_keys(lock), ...)
end

-- The score of the waiter's entry, or nil.
function Queue.score(lock, waiter)
  local score = redis.call('ZSCORE', lock.keys.queue, waiter.entry)
  if not score then return nil end
  return tonumber(score)
end

function Queue.is_behind_first(record, score)
  return score ~= nil and record.first ~= nil and score > record.first.ticket
end

-- The number of waiters according to the record, which costs no command.
function Queue.length(record)
  if not record.first then return 0 end
  return record.waiters_behind + 1
end

-- Counts the waiters behind the first, up to this ticket. Without one, it counts all of them.
function Queue.count_behind(lock, ticket)
  local max_score = '+inf'
  if ticket then max_score = Form.digits(ticket) end
  return redis.call('ZCOUNT', lock.keys.queue, behind_first(lock.record), max_score)
end

-- Up to `count` waiters behind the first, leaving out the nearest `offset` of them.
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

-- Up to `count` of the waiters that joined last.
function Queue.read_last(lock, count)
  local waiters = {}
  for _, entry in ipairs(redis.call('ZREVRANGE', lock.keys.queue, 0, count - 1)) do
    table.insert(waiters, Waiter.decode(entry))
  end
  return waiters
end

-- `waiter`: nil if nobody waits any more.
function Queue.set_first(record, waiter)
  record.first = waiter
  if not waiter then
    record.roll_call_since = 0
    record.cancelled_waiters = Recent.EMPTY
    return
  end
  record.last_ticket = math.max(record.last_ticket, math.floor(waiter.ticket))
  -- A new first waiter with a channel has yet to be told of a roll call, so its time to answer starts now.
  if record.roll_call_since > 0 and waiter.channel then record.roll_call_since = Clock.now() end
end

-- Removes the first waiter. The next one takes its place.
function Queue.advance(lock)
  local record = lock.record
  -- Two are needed: the new first waiter, and one that shows whether anybody stays behind it. The third is
  -- a spare, since read_behind omits an entry that has just left.
  local behind = Queue.read_behind(lock, 0, 3)
  -- The entry of the new first waiter stays in the set, as a leftover.
  if record.waiters_behind > 0 then lock.has_new_leftovers = true end
  if #behind > 1 then
    -- The count is an estimate, and must not reach 0 while the set has a waiter.
    record.waiters_behind = math.max(record.waiters_behind - 1, 1)
  else
    record.waiters_behind = 0
  end
  Queue.set_first(record, behind[1])
end

-- Removes the waiter, wherever it is. Its entry is deleted after the record is saved: deleting the last
-- entry deletes the key, which must exist for as long as the saved record counts waiters in it.
function Queue.leave(lock, waiter)
  local record = lock.record
  if record.first and record.first.entry == waiter.entry then return Queue.advance(lock) end
  local score = Queue.score(lock, waiter)
  if not score then return end
  lock.entry_to_delete = waiter.entry
  -- The record counts nobody in the set, so there is no count to correct.
  if Queue.length(record) <= 1 then return end
  -- Count again even if this entry is a skipped one. The record still counts it if the script that skipped
  -- it was stopped between Queue.skip and the SET.
  record.waiters_behind = Queue.count_behind(lock)
  if Queue.is_behind_first(record, score) then record.waiters_behind = record.waiters_behind - 1 end
end

-- Marks absent waiters as skipped. `waiters`: the first waiter and some right behind it, in their order.
function Queue.skip(lock, waiters)
  local record = lock.record
  local entries = {}
  for _, waiter in ipairs(waiters) do
    table.insert(entries, Form.digits(-math.floor(waiter.ticket)))
    table.insert(entries, waiter.entry)
  end
  Queue.add(lock, unpack(entries))
  -- The count is an estimate, so it may become 0 only by reading the set, as Queue.advance does.
  local skipped_behind = #waiters - 1
  if record.waiters_behind > 0 then
    record.waiters_behind = math.max(record.waiters_behind - skipped_behind, 1)
  end
  -- The skipped waiters have negative scores now, so one step reaches the waiter behind all of them.
  Queue.advance(lock)
  lock.has_skipped = true
end

-- Deletes the entries with a score from 0 up to this ticket. The record must be saved before.
function Queue.delete_leftovers(lock, ticket)
  redis.call('ZREMRANGEBYSCORE', lock.keys.queue, 0, Form.digits(ticket))
end

local function second_of(ticket)
  return math.floor(ticket / 1000000)
end

-- Leftovers are harmless, and every command is billed. So they are deleted only when the set has no more
-- waiters, or when the new first waiter joined in another second than the previous one. That makes at most
-- one deletion for all waiters that joined in the same second.
local function delete_leftovers_if_due(lock)
  local record = lock.record
  if record.waiters_behind == 0 then
    Queue.delete_leftovers(lock, record.last_ticket)
  elseif second_of(record.first.ticket) ~= second_of(lock.outlook_before.first.ticket) then
    Queue.delete_leftovers(lock, record.first.ticket)
  end
end

-- Deletes what no longer counts, after the record is saved.
function Queue.clean_up(lock)
  local key = lock.keys.queue
  if lock.entry_to_delete then redis.call('ZREM', key, lock.entry_to_delete) end
  if lock.has_new_leftovers then delete_leftovers_if_due(lock) end
  if lock.has_skipped then
    -- Forget skipped waiters that joined more than SKIPPED_MS ago. Their scores are from -cutoff_ticket to 0.
    local cutoff_ticket = (Clock.now() - SKIPPED_MS) * 1000
    redis.call('ZREMRANGEBYSCORE', key, Form.digits(-cutoff_ticket), '(0')
  end
end

return Queue
