-- TTLs for a lock's keys: the record, and the "other keys" that store its queue and overflow. While the
-- other keys are in use, they expire together with the record, because the record keeps a count of what they
-- contain.
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')

local Ttl = {}

-- How long a record is kept after its last lease, so late requests get the right reply.
local MEMORY_MS = 60000
-- Minimum TTL for a lock with waiters, measured from the record's latest change.
local QUEUE_MS = 120000
-- Extra TTL for the queue and overflow keys, so they only need refreshing about once a minute.
local SLACK_MS = 60000

local function needed_until(record)
  -- Keep the record until the clock passes its latest fencing token. Without a record, the next token is
  -- just the current time, so expiring earlier could make tokens go backward.
  local token_time = math.ceil(record.fence / 1000)
  local last_event = math.max(Clock.now(), record.closed_until, token_time)
  for _, holder in ipairs(record.holders) do
    last_event = math.max(last_event, holder.expires_at + holder.lock_delay_ms)
  end
  local needed = math.max(last_event + MEMORY_MS, record.cancelled_until)
  if record.first then return math.max(needed, Clock.now() + QUEUE_MS) end
  return needed
end

local function other_keys_in_use(lock)
  local keys = {}
  if lock.record.waiters_behind > 0 then table.insert(keys, lock.keys.queue) end
  if lock.record.overflow_weight > 0 then
    table.insert(keys, lock.keys.holders)
    table.insert(keys, lock.keys.expiries)
  end
  return keys
end

-- Extends the TTL of the queue and overflow keys as needed, and returns it.
--
-- `needed_until` only considers holders in the record, but the TTL covers overflow holders too. Each was
-- counted while it was in the record, and `keys_until` never decreases while any of these keys is in use.
function Ttl.renew_other_keys(lock)
  local record = lock.record
  local needed = needed_until(record)
  if needed > record.keys_until then
    record.keys_until = needed + SLACK_MS
    for _, key in ipairs(other_keys_in_use(lock)) do
      redis.call('PEXPIRE', key, Form.digits(record.keys_until - Clock.now()))
    end
  end
  return record.keys_until - Clock.now()
end

-- Call just before saving the record. Returns its TTL.
function Ttl.renew(lock)
  if #other_keys_in_use(lock) > 0 then return Ttl.renew_other_keys(lock) end
  lock.record.keys_until = 0
  return needed_until(lock.record) - Clock.now()
end

-- Like Ttl.renew, for a uncontended-mutex-path.lua mutex whose lease ends at `expires_at`.
function Ttl.of_uncontended(mutex, expires_at)
  local last_event = math.max(expires_at, math.ceil(tonumber(mutex.fence) / 1000))
  return math.max(last_event + MEMORY_MS, tonumber(mutex.cancelled_until)) - Clock.now()
end

return Ttl
