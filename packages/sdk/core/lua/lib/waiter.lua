-- A waiter is an attempt plus everything needed to grant it the lock. Its encoded form, the queue entry, is
-- both passed to acquire.lua and stored in the queue. The client encodes it (acquire-attempt-fields.ts).
local Form = require('locks.delimited')

local Waiter = {}

local ENTRY = {
  separator = ' ',
  fields = {
    { 'attempt', tostring },
    { 'owner', tostring },
    { 'ttl_ms', tonumber },
    { 'weight', tonumber },
    -- "exclusive" or "shared". This is the lease mode, not the acquire mode.
    { 'mode', tostring },
    { 'lock_delay_ms', tonumber },
    -- Time allowed to confirm a reservation.
    { 'claim_ms', tonumber },
    -- Maximum time in the queue, or 0 for unlimited.
    { 'max_queue_ms', tonumber },
    -- The client's channel, or "-" if it only polls.
    { 'channel', tostring },
    -- "nonce" or "nonce~[capacity][!]"
    --   nonce      identifies the waiter in notifications
    --   capacity   of a semaphore or read/write lock, as this client passed it
    --   !          PUBLISH may not count the client's subscription, as in a cluster
    { 'tag', tostring },
    { 'metadata', tostring },
  },
}

-- `ticket` orders a queued waiter. It's the time the waiter joined, in microseconds.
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

-- For uncontended-mutex-path.lua: matches an ENTRY with weight 1 and no lock-delay or capacity.
local UNCONTENDED = '^(%S+) (%S+) (%d+) 1 exclusive 0 %d+ %d+ %S+ [^~ ]*~?!? (%S+)$'

function Waiter.decode_uncontended(entry)
  local attempt, owner, ttl_ms, metadata = string.match(entry, UNCONTENDED)
  if not attempt then return nil end
  return attempt, owner, tonumber(ttl_ms), metadata
end

-- The server can only identify a client by the channel its waiters share.
function Waiter.is_same_client(one, other)
  if one.channel then return one.channel == other.channel end
  return one.entry == other.entry
end

return Waiter
