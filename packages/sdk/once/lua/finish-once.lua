-- Records a `once` attempt's outcome, or withdraws an attempt that never ran. Used when the outcome can't
-- piggyback on the lock release; otherwise, finish-and-release.lua is used.
--
-- KEYS  1 the task
-- ARGV  see `outcome` and the two locals below it
-- reply same as finish.lua, the equivalent for jobs
--
-- Atomic so that an attempt can't overwrite a later one.
--@acknowledged recorded
local Clock = require('locks.server-clock')
local Once = require('once.once')
local Task = require('runs.task-record')

local outcome = {
  fence = tonumber(ARGV[1]),
  round = tonumber(ARGV[2]),
  -- "succeeded", "failed", "abandoned" or "withdrawn".
  state = ARGV[3],
  result = ARGV[4],
  result_types = ARGV[5],
  result_stored = tonumber(ARGV[6]),
  error = ARGV[7],
  keep_ms = tonumber(ARGV[8]),
}
local lock_at_most_ms = tonumber(ARGV[9])
local channel = ARGV[10]

local now = Clock.now()
local task = Task.read(KEYS[1])
if not task then return { 'newer', now } end
local status = Task.classify_outcome(task, outcome)
if status == 'stale' then return { 'stale', now } end
if status == 'ignored' then return { 'recorded', now } end
if outcome.state == 'withdrawn' then
  Task.record_withdrawal(task, outcome, Task.running_ttl_ms(outcome.keep_ms, lock_at_most_ms))
  return { 'recorded', now }
end

outcome.ended_at = task.ended_at
if status == 'new' then
  outcome.ended_at = now
  -- The attempt counts even if its start request hasn't arrived.
  outcome.attempts = math.max(task.attempts, 1)
  Task.record_outcome(task, outcome)
end
Once.notify_waiters(channel)
return { 'recorded', outcome.ended_at }
