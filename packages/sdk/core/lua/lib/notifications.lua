-- Notifications to waiters, on the channel of their client. The nonce says which waiter is meant.
--
--   granted nonce fence time ms   the lock is reserved for the waiter, from this time for so long
--   first nonce ms                poll in so many milliseconds
--   first nonce ms deputy         the same for a waiter that is not the first (watchers.lua)
--
-- Waiters also poll, so a lost message usually only costs time. At worst the waiter misses its reservation,
-- and its client queues a new attempt.
local Clock = require('locks.clock')
local Form = require('locks.form')

local Notifications = {}

-- A waiter opens its stream after it has joined the queue, which may take this long.
local OPENING_MS = 500

local is_muted = false

-- Returns false if the channel has no subscriber. If PUBLISH is refused, it assumes that there is one.
function Notifications.publish(channel, message)
  local subscribers = redis.pcall('PUBLISH', channel, message)
  if type(subscribers) == 'number' then return subscribers > 0 end
  is_muted = true
  return true
end

-- Locks work without the right to publish, but more slowly. Acquire, release and extend then append "muted"
-- to their reply, and the client warns.
function Notifications.mark_if_muted(reply)
  if is_muted then table.insert(reply, 'muted') end
  return reply
end

local function poll_message(waiter, in_ms)
  return 'first ' .. waiter.nonce .. ' ' .. Form.digits(in_ms)
end

-- Tells the waiter when to poll. Returns false if nobody has received that. A waiter without a channel
-- polls often anyway, so it counts as told.
function Notifications.tell_to_poll(waiter, in_ms)
  if not waiter.channel then return true end
  return Notifications.publish(waiter.channel, poll_message(waiter, in_ms))
end

function Notifications.tell_deputy_to_poll(waiter, in_ms)
  if not waiter.channel then return true end
  return Notifications.publish(waiter.channel, poll_message(waiter, in_ms) .. ' deputy')
end

-- Whether the waiter's channel must show a subscriber by now, if the waiter is alive.
function Notifications.expects_subscriber(waiter)
  if not waiter.channel or not waiter.counts_subscribers then return false end
  local waited_ms = Clock.now() - Clock.to_ms(waiter.ticket)
  return waited_ms >= math.min(OPENING_MS, waiter.claim_ms / 2)
end

-- Nobody may learn of a change that is not saved, so these messages wait for commit.lua.
local function postpone(lock, waiter, message)
  if waiter.channel then table.insert(lock.messages, { channel = waiter.channel, text = message }) end
end

function Notifications.postpone_poll(lock, waiter)
  postpone(lock, waiter, poll_message(waiter, 0))
end

function Notifications.postpone_granted(lock, waiter, fence, lease_ms)
  local numbers = { Form.digits(fence), Form.digits(Clock.now()), Form.digits(lease_ms) }
  postpone(lock, waiter, 'granted ' .. waiter.nonce .. ' ' .. table.concat(numbers, ' '))
end

function Notifications.publish_postponed(lock)
  for _, message in ipairs(lock.messages) do
    Notifications.publish(message.channel, message.text)
  end
  lock.messages = {}
end

return Notifications
