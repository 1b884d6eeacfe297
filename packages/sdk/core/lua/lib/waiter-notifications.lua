-- Notifies waiters on their client's channel. The nonce identifies the waiter.
--
--   granted nonce fence time ms   the lock is reserved for the waiter for `ms`, starting at `time`
--   first nonce ms                poll in `ms` milliseconds
--   first nonce ms turn t         the same, after the release of a mutex that was held for about `t` ms
--   first nonce ms deputy         the same, for a backup waiter (lease-expiry-watchers.lua)
--
-- Waiters also poll, so a lost message usually only adds latency. At worst, the waiter misses its reservation
-- and its client queues a new attempt.
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')

local Notifications = {}

-- How long a waiter may take to subscribe after joining the queue.
local STREAM_OPEN_LATENCY_MS = 500

local is_muted = false

-- Publishes the message and returns whether the channel has a subscriber. Returns true if the server rejects
-- PUBLISH.
function Notifications.publish(channel, message)
  local subscribers = redis.pcall('PUBLISH', channel, message)
  if type(subscribers) == 'number' then return subscribers > 0 end
  is_muted = true
  return true
end

-- If the server rejected PUBLISH, appends "muted" to an acquire, release, or extend reply so that the client
-- can warn. Without PUBLISH permission, locks still work but are slower.
function Notifications.mark_if_muted(reply)
  if is_muted then table.insert(reply, 'muted') end
  return reply
end

local function poll_message(waiter, in_ms)
  return 'first ' .. waiter.nonce .. ' ' .. Form.digits(in_ms)
end

-- Returns false if no one received the message. A waiter with no channel polls frequently anyway, so it's
-- treated as notified.
function Notifications.tell_to_poll(waiter, in_ms, turn_ms)
  if not waiter.channel then return true end
  local hint = turn_ms and ' turn ' .. Form.digits(turn_ms) or ''
  return Notifications.publish(waiter.channel, poll_message(waiter, in_ms) .. hint)
end

function Notifications.tell_backup_to_poll(waiter, in_ms)
  if not waiter.channel then return true end
  return Notifications.publish(waiter.channel, poll_message(waiter, in_ms) .. ' deputy')
end

-- Whether a live waiter would have a visible subscription by now.
function Notifications.expects_subscriber(waiter)
  if not waiter.channel or not waiter.counts_subscribers then return false end
  local waited_ms = Clock.now() - Clock.to_ms(waiter.ticket)
  return waited_ms >= math.min(STREAM_OPEN_LATENCY_MS, waiter.claim_ms / 2)
end

-- Clients must not learn of unsaved changes, so these messages are deferred to commit.lua.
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
