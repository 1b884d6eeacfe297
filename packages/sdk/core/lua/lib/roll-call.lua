-- Finds dead waiters, so that many of them cost about as much time as one.
--
-- A reservation for a dead waiter blocks the lock for a claim window. Waiters often die together, so after
-- one such reservation no further one is made blindly. Instead there is a roll call: the first waiter is
-- told to poll, and gets the lock when it does. Absent waiters are skipped meanwhile. They get their place
-- back if they poll again while others still wait (join.lua), so a wrong guess usually costs them one turn.
local Clock = require('locks.clock')
local Limits = require('locks.limits')
local Notifications = require('locks.notifications')
local Queue = require('locks.queue')
local Waiter = require('locks.waiter')

local RollCall = {}

-- The share of its claim window that a waiter has to answer. A waiter without a channel is not told, but it
-- polls at least every 5/8 of its claim window (pace.ts).
local ANSWER_SHARE = 3 / 4

-- Whether the lease lasted at most one claim window. Its fencing token is the time at which it began.
--
-- This is a guess, since a holder does not store its claim window: `claim_ms` is that of the first waiter.
-- A wrong guess only starts a needless roll call, or delays one.
local function was_unconfirmed(holder, claim_ms)
  return holder.expires_at - Clock.to_ms(holder.fence) <= claim_ms
end

-- Call this for each lease that has expired. It starts a roll call if the lease was an unconfirmed
-- reservation. It also starts one if the first waiter has no channel: that waiter only learns of a grant by
-- polling, so a roll call does not delay it.
function RollCall.consider(record, holder)
  local first = record.first
  if not first then return end
  local is_unconfirmed = was_unconfirmed(holder, first.claim_ms)
  local has_no_channel = first.channel == nil
  if is_unconfirmed and has_no_channel then
    -- It need not be told, so its time to answer began when the reservation ended.
    record.roll_call_since = math.max(record.roll_call_since, holder.expires_at)
  elseif is_unconfirmed or has_no_channel then
    if record.roll_call_since == 0 then record.roll_call_since = Clock.now() end
  end
end

-- Milliseconds that the first waiter has left to answer.
function RollCall.remaining_ms(record)
  local ends_at = record.roll_call_since + math.ceil(record.first.claim_ms * ANSWER_SHARE)
  return math.max(ends_at - Clock.now(), 0)
end

-- If this request is an acquire, its client is alive, and so are all waiters of that client.
function RollCall.is_present(lock, waiter)
  return lock.caller ~= nil and Waiter.is_same_client(lock.caller, waiter)
end

-- Tells the waiter to poll, and learns from that whether its channel has a subscriber. In doubt, it has one.
-- `search`: what one search for absent waiters has learned (find_absent).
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

-- find_absent asks this for one waiter after the other, from the front, and stops at the first "no". So if
-- the caller is in the queue, no waiter behind it is examined.
local function is_absent(lock, search, waiter)
  if RollCall.is_present(lock, waiter) then return false end
  if search.is_overdue then
    -- The client of the first waiter has not answered in time, so all its waiters are absent.
    if Waiter.is_same_client(lock.record.first, waiter) then return true end
    -- A waiter without a channel cannot be probed. Guess that it is absent if the caller waits behind it.
    -- Clients poll more often the nearer they are to the front (pace.ts), so a live waiter would have run
    -- this search before the caller did. A caller outside the queue tells nothing.
    if not waiter.channel then return search.is_caller_queued end
  end
  return has_no_subscriber(lock, search, waiter)
end

-- The first waiter and those right behind it, for as long as they are absent.
local function find_absent(lock)
  local record = lock.record
  local search = {
    -- Whether the first waiter's time to answer is over.
    is_overdue = RollCall.remaining_ms(record) == 0,
    -- Whether the caller waits behind the first waiter. It is set below.
    is_caller_queued = false,
    -- The channels that have no subscriber, and the number of messages that were sent to find them.
    silent_channels = {},
    probes = 0,
  }
  if not is_absent(lock, search, record.first) then return {} end
  -- This costs a command, and matters only for the waiters behind an absent first one.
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

-- Whether the waiter that is first after a skip gets its own time to answer. Otherwise the time runs on.
local function gets_own_time(lock, old_first, new_first)
  local has_found_all_absent = not lock.is_unfinished
  if has_found_all_absent then return true end
  -- The search stopped at a limit. If both waiters belong to one client, that client has had its time.
  if Waiter.is_same_client(old_first, new_first) then return false end
  -- A waiter with a channel must be told to answer. One without has been polling all the time.
  return new_first.channel ~= nil
end

-- Skips the absent waiters at the front. Returns whether there were any.
function RollCall.skip_absent(lock)
  local record = lock.record
  -- Queue.skip may restart the time to answer, so remember when that time began.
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

return RollCall
