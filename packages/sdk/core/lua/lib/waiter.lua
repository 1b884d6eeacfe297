-- A waiter is an attempt with everything that is needed to grant it the lock. Its text, the queue entry,
-- is both the argument of acquire.lua and what the queue stores. The client encodes it (target.ts).
local Form = require('locks.form')

local Waiter = {}

local ENTRY = {
  separator = ' ',
  fields = {
    { 'attempt', tostring },
    { 'owner', tostring },
    { 'ttl_ms', tonumber },
    { 'weight', tonumber },
    -- "exclusive" or "shared": the mode of its lease, which is not the mode of an acquire.
    { 'mode', tostring },
    { 'lock_delay_ms', tonumber },
    -- How long it has to confirm a reservation.
    { 'claim_ms', tonumber },
    -- How long it may stay in the queue; 0 for no limit.
    { 'max_queue_ms', tonumber },
    -- The channel of its client, or "-" if it only polls.
    { 'channel', tostring },
    -- "nonce" or "nonce~[capacity][!]"
    --   nonce      identifies the waiter in notifications
    --   capacity   of a semaphore or read/write lock, as this client passed it
    --   !          PUBLISH may not count the client's subscription, as in a cluster
    { 'tag', tostring },
    { 'metadata', tostring },
  },
}

-- `ticket`: its place in the queue, if it has one. A ticket is the time of joining, in microseconds.
function Waiter.decode(entry, ticket)
  local waiter = Form.decode(ENTRY, entry)
  if not waiter then return nil end
  local nonce, capacity, mark = string.match(waiter.tag, '^([^~]*)~?(%d*)(.*)$')
  waiter.entry = entry
  waiter.ticket = ticket
  waiter.nonce = nonce
  waiter.capacity = tonumber(capacity)
  waiter.counts_subscribers = mark ~= '!'
  if waiter.channel == '-' then waiter.channel = nil end
  return waiter
end

-- For fast-path.lua: ENTRY with the weight 1, and without a lock-delay or a capacity.
local UNCONTENDED = '^(%S+) (%S+) (%d+) 1 exclusive 0 %d+ %d+ %S+ [^~ ]*~?!? (%S+)$'

-- Returns the attempt, the owner, the TTL and the metadata, or nil for any other entry.
function Waiter.decode_uncontended(entry)
  local attempt, owner, ttl_ms, metadata = string.match(entry, UNCONTENDED)
  if not attempt then return nil end
  return attempt, owner, tonumber(ttl_ms), metadata
end

-- As far as the server can tell: all waiters of a client have the same channel.
function Waiter.is_same_client(one, other)
  if one.channel then return one.channel == other.channel end
  return one.entry == other.entry
end

return Waiter
