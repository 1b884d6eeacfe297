-- How long the keys of a name live: the record, and the "other keys" of its queue and its overflow. The
-- record counts what is in the other keys. So while they are in use, all keys expire at the same time.
local Clock = require('locks.clock')
local Form = require('locks.form')

local Lifetimes = {}

-- How long a name is remembered after its last lease, so that late requests get the right answer.
local MEMORY_MS = 60000
-- How long a name with waiters is kept at least, counted from the latest change of its record.
local QUEUE_MS = 120000
-- The other keys get this much more than they need, so that their TTL is set about once a minute.
local SLACK_MS = 60000

local function needed_until(record)
  -- Without a record, the next token is the time. So the record stays until the clock has passed its token.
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

-- Makes the other keys live long enough, and returns their TTL. `needed_until` does not see the holders in
-- the overflow. They are still covered: each was in the record once, and `keys_until` only grows for as
-- long as one of these keys is in use.
function Lifetimes.renew_other_keys(lock)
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

-- Call this right before the record is saved. Returns its TTL.
function Lifetimes.renew(lock)
  if #other_keys_in_use(lock) > 0 then return Lifetimes.renew_other_keys(lock) end
  lock.record.keys_until = 0
  return needed_until(lock.record) - Clock.now()
end

-- Like Lifetimes.renew, for a mutex of fast-path.lua whose lease ends at this time.
function Lifetimes.of_uncontended(mutex, expires_at)
  local last_event = math.max(expires_at, math.ceil(tonumber(mutex.fence) / 1000))
  return math.max(last_event + MEMORY_MS, tonumber(mutex.cancelled_until)) - Clock.now()
end

return Lifetimes
