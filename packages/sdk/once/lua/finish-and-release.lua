-- Records a `once` attempt's outcome, releases its lease, and notifies waiters.
--
-- KEYS  the five lock keys, then the task
-- ARGV  see `lease`, `outcome`, and `channel`
-- reply {1 if the lease was released, now or by an earlier execution, else 0; answer}, where the answer is
--         "recorded"
--         | "stale": a later attempt started, or another one succeeded
--         | "newer": the record uses a newer format
--
-- Combined to save a round trip. The record is written first because the next holder must see it.
--@acknowledged recordedWithRelease
local FastPath = require('locks.uncontended-mutex-path')
local Form = require('locks.delimited')
local Holders = require('locks.holders')
local Lock = require('locks.lock')
local Notifications = require('locks.waiter-notifications')
local Once = require('once.once')
local Release = require('locks.release')
local Task = require('runs.task-record')

local task_key = KEYS[6]
local lease = { attempt = ARGV[1], owner = ARGV[2], fence = tonumber(ARGV[3]) }
local outcome = {
  fence = lease.fence,
  round = 1,
  -- "succeeded", "failed" or "abandoned".
  state = ARGV[4],
  attempts = tonumber(ARGV[5]),
  -- The client estimates the server's time, because calling TIME here would be a billed command.
  ended_at = tonumber(ARGV[6]),
  result = ARGV[7],
  result_types = ARGV[8],
  result_stored = tonumber(ARGV[9]),
  error = ARGV[10],
  keep_ms = tonumber(ARGV[11]),
}
local channel = ARGV[12]

-- Records the outcome without reading the record first. That's safe while the lease is held, because a later
-- attempt can't start without this lock.
local function record_as_holder()
  local running_task = { key = task_key, state = 'running' }
  Task.record_outcome(running_task, outcome)
end

local mutex = FastPath.find_own(lease)
if mutex and tonumber(mutex.fence) == lease.fence then
  record_as_holder()
  FastPath.release(mutex)
  Once.notify_waiters(channel)
  return { 1, 'recorded' }
end

local function is_held(lock)
  local holder = Holders.find_own(lock, lease.attempt, lease.owner)
  return holder ~= nil and holder.fence == lease.fence
end

-- Handles a retried request or a lost lease.
local function record_unless_stale()
  local task = Task.read(task_key)
  if not task then return 'newer' end
  local status = Task.classify_outcome(task, outcome)
  if status == 'stale' then return 'stale' end
  if status == 'new' then Task.record_outcome(task, outcome) end
  return 'recorded'
end

-- nil if the key does not hold a lock that this version can read.
local lock = Lock.read(Lock.keys(1))
local finish_status = 'recorded'
if lock and is_held(lock) then
  record_as_holder()
else
  finish_status = record_unless_stale()
end
local is_released = lock ~= nil and Release.run(lock, lease)
Once.notify_waiters(channel)
return Notifications.mark_if_muted({ Form.flag(is_released), finish_status })
