-- Gives a waiter a place in the queue, or finds the place that it has. A poll is the same request as the
-- first one, so the server cannot tell them apart before it has looked.
local Clock = require('locks.clock')
local Form = require('locks.form')
local Queue = require('locks.queue')
local Save = require('locks.save')

local Join = {}

-- Counts an entry that has just been added at the end, and returns its position.
local function count_as_last(record, ticket)
  record.last_ticket = ticket
  record.waiting = record.waiting + 1
  return Queue.length(record)
end

local function keep_place(lock, ticket)
  local record = lock.record
  -- The script that added it may have been stopped before it saved the record.
  record.last_ticket = math.max(record.last_ticket, math.floor(ticket))
  record.waiting = math.max(record.waiting, 1)
  return Queue.count_behind(lock, ticket) + 1
end

-- A skipped waiter has asked again, so it gets its ticket back.
local function return_to_place(lock, waiter, ticket)
  local record, first = lock.record, lock.record.first
  if ticket > first.ticket then
    redis.call('ZADD', lock.keys.queue, Form.digits(ticket), waiter.entry)
    record.waiting = record.waiting + 1
    return Queue.count_behind(lock, ticket) + 1
  end
  -- It goes ahead of the first waiter, which moves back into the set. Leftovers between their tickets would
  -- then count as waiters again, so they are deleted. The record is saved first: if this script has advanced
  -- the queue, the record in the database still counts some of those entries as waiters.
  Save.record(lock)
  Queue.delete_leftovers(lock, first.ticket)
  redis.call('ZADD', lock.keys.queue, Form.digits(first.ticket), first.entry)
  record.waiting = record.waiting + 1
  -- The first waiter is in the record, so its entry in the set is deleted after the commit.
  lock.left_entry = waiter.entry
  waiter.ticket = ticket
  Queue.set_first(record, waiter)
  return 1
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

  local is_added = Queue.add(lock, 'NX', Form.digits(new_ticket), waiter.entry) == 1
  if is_added then return count_as_last(record, new_ticket) end
  local score = Queue.score(lock, waiter)
  if Queue.is_behind_first(record, score) then return keep_place(lock, score) end
  if score < 0 then return return_to_place(lock, waiter, math.floor(-score)) end
  -- A leftover is no place in the queue.
  redis.call('ZADD', lock.keys.queue, Form.digits(new_ticket), waiter.entry)
  return count_as_last(record, new_ticket)
end

-- Whether the waiter is new, and would have `max_waiters` or more ahead of it. 0 is no limit.
function Join.is_full(lock, waiter, max_waiters)
  local first = lock.record.first
  if max_waiters == 0 or not first or first.entry == waiter.entry then return false end
  return Queue.count_behind(lock) + 1 >= max_waiters and not Queue.score(lock, waiter)
end

return Join
