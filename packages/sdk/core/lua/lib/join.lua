-- Gives a waiter a place in the queue, or finds the place that it has. A poll is the same request as the one
-- that joins, so only the queue can tell which of the two it is. queue.lua explains the scores.
local Clock = require('locks.clock')
local Form = require('locks.form')
local Queue = require('locks.queue')
local Save = require('locks.save')

local Join = {}

-- Counts an entry that has just been added at the end, and returns its position.
local function count_as_last(record, ticket)
  record.last_ticket = ticket
  record.waiters_behind = record.waiters_behind + 1
  return Queue.length(record)
end

-- A poll of a waiter behind the first. Returns its position.
local function keep_place(lock, ticket)
  local record = lock.record
  -- The script that added it may have been stopped before it saved the record.
  record.last_ticket = math.max(record.last_ticket, math.floor(ticket))
  record.waiters_behind = math.max(record.waiters_behind, 1)
  return Queue.count_behind(lock, ticket) + 1
end

-- A skipped waiter returns to a place behind the first. Returns its position.
local function return_behind_first(lock, waiter, ticket)
  redis.call('ZADD', lock.keys.queue, Form.digits(ticket), waiter.entry)
  lock.record.waiters_behind = lock.record.waiters_behind + 1
  return Queue.count_behind(lock, ticket) + 1
end

-- A skipped waiter returns to the front, and the first waiter moves back into the set.
local function return_to_front(lock, waiter, ticket)
  local record, first = lock.record, lock.record.first
  -- The returning waiter has a lower ticket, so leftovers would count as waiters behind it. They must be
  -- deleted first. Some may belong to waiters that this script has just served: save their grants before
  -- that, or a stop would lose both their places and their grants.
  Save.record(lock)
  Queue.delete_leftovers(lock, first.ticket)
  redis.call('ZADD', lock.keys.queue, Form.digits(first.ticket), first.entry)
  record.waiters_behind = record.waiters_behind + 1
  -- The returning waiter goes into the record, and its entry in the set is deleted after the commit.
  lock.entry_to_delete = waiter.entry
  waiter.ticket = ticket
  Queue.set_first(record, waiter)
  return 1
end

-- A skipped waiter has polled again, so it gets its ticket back. Returns its position.
local function return_to_place(lock, waiter, ticket)
  if ticket > lock.record.first.ticket then return return_behind_first(lock, waiter, ticket) end
  return return_to_front(lock, waiter, ticket)
end

-- Returns the waiter's position, from 1.
function Join.queue(lock, waiter)
  local record = lock.record
  local new_ticket = math.max(record.last_ticket + 1, Clock.micros())
  if not record.first then
    waiter.ticket = new_ticket
    Queue.set_first(record, waiter)
  end
  if record.first.entry == waiter.entry then return 1 end

  -- Queue.add makes sure that the set has a TTL, even if it adds nothing. So the other ZADDs in this file
  -- need not.
  local is_added = Queue.add(lock, 'NX', Form.digits(new_ticket), waiter.entry) == 1
  if is_added then return count_as_last(record, new_ticket) end
  local score = Queue.score(lock, waiter)
  if Queue.is_behind_first(record, score) then return keep_place(lock, score) end
  local was_skipped = score < 0
  if was_skipped then return return_to_place(lock, waiter, math.floor(-score)) end
  -- The entry is a leftover, which is no place in the queue. So the waiter joins at the end.
  redis.call('ZADD', lock.keys.queue, Form.digits(new_ticket), waiter.entry)
  return count_as_last(record, new_ticket)
end

-- Whether the waiter is new, and would have `max_waiters` or more ahead of it. 0 is no limit.
function Join.is_full(lock, waiter, max_waiters)
  local first = lock.record.first
  if max_waiters == 0 or not first or first.entry == waiter.entry then return false end
  local has_max_waiters = Queue.count_behind(lock) + 1 >= max_waiters
  return has_max_waiters and Queue.score(lock, waiter) == nil
end

return Join
