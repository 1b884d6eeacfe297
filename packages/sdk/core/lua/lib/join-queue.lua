-- Adds a waiter to the queue or finds its existing position. Polling and joining use the same request, so
-- the only way to tell them apart is to look for the waiter in the queue. See queue.lua for the scores.
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')
local Queue = require('locks.queue')
local Save = require('locks.save-record')

local Join = {}

local function count_as_last(record, ticket)
  record.last_ticket = ticket
  record.waiters_behind = record.waiters_behind + 1
  return Queue.length(record)
end

-- Handles a poll from a waiter behind the first. Returns its position.
local function keep_position(lock, ticket)
  local record = lock.record
  -- Repair the record, in case the script that added this waiter was interrupted before saving it.
  record.last_ticket = math.max(record.last_ticket, math.floor(ticket))
  record.waiters_behind = math.max(record.waiters_behind, 1)
  return Queue.count_behind(lock, ticket) + 1
end

local function return_behind_first(lock, waiter, ticket)
  redis.call('ZADD', lock.keys.queue, Form.digits(ticket), waiter.entry)
  lock.record.waiters_behind = lock.record.waiters_behind + 1
  return Queue.count_behind(lock, ticket) + 1
end

local function return_to_front(lock, waiter, ticket)
  local record, first = lock.record, lock.record.first
  -- Delete stale entries first. The returning waiter has a lower ticket than they do, so those entries would
  -- look like waiters behind it.
  --
  -- Save the record before the deletion, because this script may have just granted the lock to some of the
  -- waiters with stale entries. If it were interrupted after deleting but before saving, those waiters would
  -- lose both their positions and their grants.
  Save.record(lock)
  Queue.delete_stale_entries(lock, first.ticket)
  redis.call('ZADD', lock.keys.queue, Form.digits(first.ticket), first.entry)
  record.waiters_behind = record.waiters_behind + 1
  -- The returning waiter moves into the record. Its sorted set entry is deleted after the commit.
  lock.entry_to_delete = waiter.entry
  waiter.ticket = ticket
  Queue.set_first(record, waiter)
  return 1
end

-- Restores the ticket of a skipped waiter that polled again. Returns its position.
local function restore_position(lock, waiter, ticket)
  if ticket > lock.record.first.ticket then return return_behind_first(lock, waiter, ticket) end
  return return_to_front(lock, waiter, ticket)
end

-- Returns the waiter's 1-based position.
function Join.queue(lock, waiter)
  local record = lock.record
  local new_ticket = math.max(record.last_ticket + 1, Clock.micros())
  if not record.first then
    waiter.ticket = new_ticket
    Queue.set_first(record, waiter)
  end
  if record.first.entry == waiter.entry then return 1 end

  -- Queue.add ensures the set has a TTL even if it adds nothing, so this file's direct ZADD calls don't need
  -- to set one.
  local is_added = Queue.add(lock, 'NX', Form.digits(new_ticket), waiter.entry) == 1
  if is_added then return count_as_last(record, new_ticket) end
  local score = Queue.score(lock, waiter)
  if Queue.is_behind_first(record, score) then return keep_position(lock, score) end
  local was_skipped = score < 0
  if was_skipped then return restore_position(lock, waiter, math.floor(-score)) end
  -- The entry is stale and holds no position, so the waiter joins at the end.
  redis.call('ZADD', lock.keys.queue, Form.digits(new_ticket), waiter.entry)
  return count_as_last(record, new_ticket)
end

-- Whether the waiter is new and would have at least `max_waiters` ahead of it. 0 means unlimited.
function Join.is_full(lock, waiter, max_waiters)
  local first = lock.record.first
  if max_waiters == 0 or not first or first.entry == waiter.entry then return false end
  local has_max_waiters = Queue.count_behind(lock) + 1 >= max_waiters
  return has_max_waiters and Queue.score(lock, waiter) == nil
end

return Join
