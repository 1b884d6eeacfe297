-- Ensures that a live waiter polls when the current lease expires, in case the holder died. Every poll is
-- billed, so normally only the first waiter polls at that time. If the first waiter may be dead too, a
-- waiter from another client (the backup) is also notified. The remaining waiters poll later, staggered by
-- position (poll-schedule.ts).
local Holders = require('locks.holders')
local Limits = require('locks.script-work-limits')
local Lock = require('locks.lock')
local Notifications = require('locks.waiter-notifications')
local Queue = require('locks.queue')
local Liveness = require('locks.waiter-liveness')
local Waiter = require('locks.waiter')

local Watchers = {}

-- How many waiters to notify in the hope that one is alive.
local MAX_GUESSES = 4
-- A live waiter normally confirms its reservation within this fraction of its claim window.
local CONFIRM_FRACTION = 1 / 4

local function has_outlook_changed(lock)
  local before, after = lock.outlook_before, Lock.outlook(lock.record)
  -- Comparing `first` by identity works because the table only changes when Queue.set_first replaces it.
  return after.first ~= before.first
    or after.next_change ~= before.next_change
    or after.overflow_weight ~= before.overflow_weight
    or after.roll_call_since ~= before.roll_call_since
end

-- Whether the caller is queued behind what looks like a dead waiter's reservation. If so, Watchers.notify
-- repeats its notifications, because the caller may have missed one. That happens if it was chosen as the
-- backup while its stream was still opening.
local function is_caller_stuck(lock)
  if not lock.caller_position then return false end
  local claim_ms = lock.caller.claim_ms
  local is_confirmation_overdue = Holders.last_granted_ago(lock.record) > claim_ms * CONFIRM_FRACTION
  -- A reservation never has more than one claim window left, so a lease with more left isn't one. A
  -- confirmed lease that's about to expire can be mistaken for a reservation, but that only costs an extra
  -- message.
  return is_confirmation_overdue and Holders.free_in(lock) <= claim_ms
end

-- Up to this position, a waiter polls unprompted within one claim window after the lease ends.
local NEAR_FRONT = 10

-- Whether the caller is far back in the queue and every waiter ahead of it belongs to a single other client.
-- If that client also holds the lock and dies, nobody ahead is left to poll. The caller must then be the one
-- to poll when the lease expires.
local function is_caller_behind_one_client(lock)
  local first, position = lock.record.first, lock.caller_position
  if not position or position <= NEAR_FRONT then return false end
  if not first.channel or not lock.caller.channel then return false end
  if Waiter.is_same_client(first, lock.caller) then return false end
  -- The number of waiters between the first one and the caller.
  local others_ahead = position - 2
  -- Check the waiter directly ahead first. That one read usually settles it.
  local offset_of_last = others_ahead - 1
  local right_ahead = Queue.read_behind(lock, offset_of_last, 1)[1]
  if not right_ahead or not Waiter.is_same_client(first, right_ahead) then return false end
  for _, waiter in ipairs(Queue.read_behind(lock, 0, math.min(others_ahead, Limits.reads))) do
    if not Waiter.is_same_client(first, waiter) then return false end
  end
  return true
end

-- Milliseconds until the backup should poll. Normally that's when the lock may be free. During a liveness
-- check, it's when the first waiter's time to respond runs out.
local function backup_polls_in(lock)
  if lock.record.roll_call_since > 0 and not lock.is_unfinished then
    return Liveness.remaining_ms(lock.record)
  end
  return Holders.free_in(lock)
end

-- Notifies these waiters in order, one per client, until one receives the message and becomes the backup.
-- Returns whether there's now a backup.
local function tell_any(lock, waiters, in_ms, max_messages)
  local told_channels = {}
  -- The backup and the first waiter must belong to different clients.
  if lock.record.first.channel then told_channels[lock.record.first.channel] = true end
  local messages = 0
  for _, waiter in ipairs(waiters) do
    if messages == max_messages then return false end
    -- A waiter without a channel polls often enough to serve as the backup.
    if not waiter.channel then return true end
    if not told_channels[waiter.channel] then
      if Notifications.tell_backup_to_poll(waiter, in_ms) then return true end
      told_channels[waiter.channel] = true
      messages = messages + 1
    end
  end
  return false
end

local function notify_backup(lock)
  if lock.record.waiters_behind == 0 then return end
  local in_ms = backup_polls_in(lock)
  -- A queued caller is the best choice because it's known to be alive.
  if lock.caller_position and Notifications.tell_backup_to_poll(lock.caller, in_ms) then return end

  local max_messages = Limits.probes
  -- If PUBLISH doesn't count subscribers, every message appears lost, so send only a few.
  if not lock.record.first.counts_subscribers then max_messages = MAX_GUESSES end
  local behind = Queue.read_behind(lock, 0, Limits.reads)
  local has_backup = tell_any(lock, behind, in_ms, max_messages)
  local has_tried_all = lock.record.waiters_behind <= max_messages
  if has_backup or has_tried_all then return end
  -- There are too many to try them all. The newest are most likely to be alive.
  tell_any(lock, Queue.read_last(lock, MAX_GUESSES), in_ms, MAX_GUESSES)
end

-- Call this after the record is saved.
function Watchers.notify(lock)
  local record = lock.record
  if not record.first then return end
  -- If the caller is the first waiter, it's alive and needs no backup. The reply tells it when to poll.
  if Lock.is_caller(lock, record.first) then return end
  if lock.is_unfinished or has_outlook_changed(lock) or is_caller_stuck(lock) then
    local is_received = Notifications.tell_to_poll(record.first, Holders.free_in(lock), lock.turn_ms)
    local may_be_dead = not is_received or record.roll_call_since > 0
    if may_be_dead then return notify_backup(lock) end
  end
  if is_caller_behind_one_client(lock) then
    Notifications.tell_backup_to_poll(lock.caller, backup_polls_in(lock))
  end
end

return Watchers
