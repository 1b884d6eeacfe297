-- Detects dead waiters so that many of them delay the queue little more than a single one would.
--
-- A reservation for a dead waiter blocks the lock for a claim window. Waiters often die together, so one
-- unconfirmed reservation starts a liveness check: the first waiter is told to poll and gets the lock only
-- when it does. Absent waiters are skipped. They regain their place if they poll again while others are still
-- waiting (join-queue.lua), so a wrong guess usually costs them one turn.
local Clock = require('locks.server-clock')
local Limits = require('locks.script-work-limits')
local Notifications = require('locks.waiter-notifications')
local Queue = require('locks.queue')
local Waiter = require('locks.waiter')

local Liveness = {}

-- How long a waiter has to respond, as a fraction of its claim window. A waiter without a channel isn't
-- notified, but it polls at least every 5/8 of its claim window (poll-schedule.ts).
local RESPONSE_FRACTION = 3 / 4

-- Whether the lease looks like an unconfirmed reservation, meaning it lasted at most one claim window. The
-- fencing token doubles as the lease's start time.
--
-- This is a guess: holders don't store their claim window, so `claim_ms` comes from the first waiter. A
-- wrong guess only starts an unnecessary liveness check or delays one.
local function was_unconfirmed(holder, claim_ms)
  return holder.expires_at - Clock.to_ms(holder.fence) <= claim_ms
end

-- Call this for each expired lease. Starts a liveness check if the lease was an unconfirmed reservation.
-- Also starts one if the first waiter has no channel: that waiter has to poll to learn of a grant anyway, so
-- the check doesn't delay it.
function Liveness.consider(record, holder)
  local first = record.first
  if not first then return end
  local is_unconfirmed = was_unconfirmed(holder, first.claim_ms)
  local has_no_channel = first.channel == nil
  if is_unconfirmed and has_no_channel then
    -- This waiter needs no notification, so its response window opened when the reservation expired.
    record.roll_call_since = math.max(record.roll_call_since, holder.expires_at)
  elseif is_unconfirmed or has_no_channel then
    if record.roll_call_since == 0 then record.roll_call_since = Clock.now() end
  end
end

-- Milliseconds the first waiter has left to respond.
function Liveness.remaining_ms(record)
  local ends_at = record.roll_call_since + math.ceil(record.first.claim_ms * RESPONSE_FRACTION)
  return math.max(ends_at - Clock.now(), 0)
end

-- An acquire request proves that its client is alive, along with all of that client's waiters.
function Liveness.is_present(lock, waiter)
  return lock.caller ~= nil and Waiter.is_same_client(lock.caller, waiter)
end

-- Returns true if the waiter's channel definitely has no subscriber, and false if unsure. Checks by
-- publishing a notification and seeing whether anyone receives it. `search` is find_absent's state.
local function has_no_subscriber(lock, search, waiter)
  if not Notifications.expects_subscriber(waiter) then return false end
  if search.silent_channels[waiter.channel] then return true end
  if search.probes == Limits.probes then
    lock.is_unfinished = true
    return false
  end
  search.probes = search.probes + 1
  local is_received = Notifications.tell_to_poll(waiter, 0)
  if is_received then return false end
  search.silent_channels[waiter.channel] = true
  return true
end

-- This is never called for a waiter queued behind the caller: find_absent works from the front of the queue
-- and stops at the first waiter that's present, and the caller is always present.
local function is_absent(lock, search, waiter)
  if Liveness.is_present(lock, waiter) then return false end
  if search.is_overdue then
    -- The first waiter's client didn't respond in time, so all its waiters are absent.
    if Waiter.is_same_client(lock.record.first, waiter) then return true end
    -- A waiter without a channel can't be probed, so assume it's absent if the caller is queued behind it.
    -- Waiters nearer the front poll more often (poll-schedule.ts), so if this one were alive, it would have
    -- polled before the caller did. If the caller isn't queued, its request says nothing about this waiter.
    if not waiter.channel then return search.is_caller_queued end
  end
  return has_no_subscriber(lock, search, waiter)
end

local function find_absent(lock)
  local record = lock.record
  local search = {
    is_overdue = Liveness.remaining_ms(record) == 0,
    is_caller_queued = false,
    -- Channels without a subscriber, and the number of messages sent to find them.
    silent_channels = {},
    probes = 0,
  }
  if not is_absent(lock, search, record.first) then return {} end
  -- Looking up the caller's position costs a command, so do it only after finding that the first waiter is
  -- absent.
  if search.is_overdue and lock.caller then
    search.is_caller_queued = Queue.is_behind_first(record, Queue.score(lock, lock.caller))
  end
  local absent = { record.first }
  for _, waiter in ipairs(Queue.read_behind(lock, 0, Limits.reads)) do
    if not is_absent(lock, search, waiter) then return absent end
    table.insert(absent, waiter)
  end
  -- The first waiter and a whole page behind it are absent, so more may follow.
  if #absent > Limits.reads then lock.is_unfinished = true end
  return absent
end

-- Whether the new first waiter gets a fresh response window after a skip, rather than inheriting the current
-- one.
local function gets_own_time(lock, old_first, new_first)
  local has_found_all_absent = not lock.is_unfinished
  if has_found_all_absent then return true end
  -- The search hit a limit, so the new first waiter may be absent too. If the old and new first waiters
  -- belong to the same client, keep the current window, because that client has already had time to respond.
  if Waiter.is_same_client(old_first, new_first) then return false end
  -- A waiter with a channel needs a fresh window, because it hasn't been notified yet. A waiter without one
  -- has been polling all along.
  return new_first.channel ~= nil
end

-- Returns whether there were any absent waiters at the front.
function Liveness.skip_absent(lock)
  local record = lock.record
  -- Queue.skip may restart the response window. Save its start time in case the next waiter should inherit
  -- it.
  local since = record.roll_call_since
  local absent = find_absent(lock)
  if #absent == 0 then return false end
  Queue.skip(lock, absent)
  if not record.first then return true end
  if gets_own_time(lock, absent[1], record.first) then
    record.roll_call_since = Clock.now()
  else
    record.roll_call_since = since
  end
  return true
end

return Liveness
