-- Makes sure that a live waiter asks when the current lease ends, in case its holder is dead. Every poll is
-- billed, so normally only the first waiter does. If that one may be dead, too, a waiter of another client
-- is told as well: the deputy. The others ask later, the further back they are (pace.ts).
local Holders = require('locks.holders')
local Limits = require('locks.limits')
local Lock = require('locks.lock')
local Notifications = require('locks.notifications')
local Queue = require('locks.queue')
local RollCall = require('locks.roll-call')
local Waiter = require('locks.waiter')

local Watchers = {}

-- How many waiters are told in the hope that one of them is alive.
local MAX_GUESSES = 4
-- Up to this position, a waiter asks within a claim window after the lease without being told.
local NEAR_FRONT = 10

local function has_outlook_changed(lock)
  local before, after = lock.outlook_before, Lock.outlook(lock.record)
  return after.first ~= before.first
    or after.next_change ~= before.next_change
    or after.overflow_weight ~= before.overflow_weight
    or after.roll_call_since ~= before.roll_call_since
end

-- Whether the caller waits behind what looks like a reservation that nobody confirms: a lease that ends
-- within a claim window, although a live waiter would have confirmed it by now. The deputy is then chosen
-- again, since the caller's stream may not have been open the first time.
local function is_caller_stuck(lock)
  if not lock.caller_position then return false end
  local claim_ms = lock.caller.claim_ms
  return Holders.last_granted_ago(lock.record) > claim_ms / 4 and Holders.free_in(lock) <= claim_ms
end

-- Whether the caller is far back, and all waiters ahead of it belong to one other client. If that client
-- is also the holder and dies, no script runs that could appoint a deputy.
local function is_caller_behind_one_client(lock)
  local first, position = lock.record.first, lock.caller_position
  if not position or position <= NEAR_FRONT then return false end
  if not first.channel or not lock.caller.channel or first.channel == lock.caller.channel then
    return false
  end
  -- The number of waiters between the first one and the caller.
  local others_ahead = position - 2
  -- One entry is cheaper to read than all, and mostly belongs to another client already.
  local right_ahead = Queue.read_behind(lock, others_ahead - 1, 1)[1]
  if not right_ahead or not Waiter.is_same_client(first, right_ahead) then return false end
  for _, waiter in ipairs(Queue.read_behind(lock, 0, math.min(others_ahead, Limits.reads))) do
    if not Waiter.is_same_client(first, waiter) then return false end
  end
  return true
end

local function deputy_asks_in(lock)
  if lock.record.roll_call_since > 0 and not lock.is_unfinished then
    return RollCall.remaining_ms(lock.record)
  end
  return Holders.free_in(lock)
end

-- Tells one waiter of each client in turn, until one has received it. Returns whether one has.
local function tell_any(lock, waiters, in_ms, max_messages)
  local told_channels = { [lock.record.first.channel or '-'] = true }
  local messages = 0
  for _, waiter in ipairs(waiters) do
    if messages == max_messages then return false end
    -- It polls anyway.
    if not waiter.channel then return true end
    if not told_channels[waiter.channel] then
      if Notifications.tell_deputy_to_ask(waiter, in_ms) then return true end
      told_channels[waiter.channel] = true
      messages = messages + 1
    end
  end
  return false
end

local function appoint_deputy(lock)
  if lock.record.waiting == 0 then return end
  local in_ms = deputy_asks_in(lock)
  if lock.caller_position and Notifications.tell_deputy_to_ask(lock.caller, in_ms) then return end

  local max_messages = Limits.probes
  -- Without a count of subscribers, a search would not notice that it has succeeded.
  if not lock.record.first.counts_subscribers then max_messages = MAX_GUESSES end
  local behind = Queue.read_behind(lock, 0, Limits.reads)
  if tell_any(lock, behind, in_ms, max_messages) or lock.record.waiting <= max_messages then return end
  -- There are too many to try them all. The latest are the most likely to be alive.
  tell_any(lock, Queue.read_last(lock, MAX_GUESSES), in_ms, MAX_GUESSES)
end

-- Call this after the record is saved. The caller learns from the reply when the lease ends.
function Watchers.notify(lock)
  local record = lock.record
  if not record.first or Lock.is_caller(lock, record.first) then return end
  if lock.is_unfinished or has_outlook_changed(lock) or is_caller_stuck(lock) then
    local is_received = Notifications.tell_to_ask(record.first, Holders.free_in(lock))
    if not is_received or record.roll_call_since > 0 then return appoint_deputy(lock) end
  end
  if is_caller_behind_one_client(lock) then
    Notifications.tell_deputy_to_ask(lock.caller, deputy_asks_in(lock))
  end
end

return Watchers
