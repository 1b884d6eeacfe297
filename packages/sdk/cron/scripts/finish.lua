-- Records the end of an attempt, or withdraws one that never ran.
--
-- KEYS  1 the task  2 the job  3 the order of its runs  4 its runs. A key of `once` has only the first.
-- ARGV  see `args`
-- reply {"recorded", now}
--       | {"stale", now}: a later attempt has started, or another one has succeeded
--       | {"newer", now}: the task's record has a later version's format
--
-- One step, so that an attempt cannot overwrite a later one.
--@acknowledged recorded
local Clock = require('locks.clock')
local Job = require('jobs.job')
local Once = require('jobs.once')
local Runs = require('jobs.runs')
local Task = require('jobs.task')
local Ttl = require('jobs.ttl')

local args = {
  fence = tonumber(ARGV[1]),
  round = tonumber(ARGV[2]),
  -- "succeeded", "failed", "abandoned" or "withdrawn".
  state = ARGV[3],
  result = ARGV[4],
  result_stored = tonumber(ARGV[5]),
  error = ARGV[6],
  keep_ms = tonumber(ARGV[7]),
  details = ARGV[8],
  lock_at_most_ms = tonumber(ARGV[9]),
  result_types = ARGV[10],
  -- Where the calls that wait for a key of `once` listen. Empty for a job.
  channel = ARGV[11],
}

local now = Clock.now()
local task = Task.read(KEYS[1])
if not task then return { 'newer', now } end
local verdict = Task.judge_ending(task, args)
if verdict == 'stale' then return { 'stale', now } end
-- If the job's record has a later format, it is nil and left alone. The task's record can still be written.
local job = Job.read(KEYS[2], KEYS[3], KEYS[4])

-- Keeps this attempt's token and round, so that a delayed `begin` is refused as stale.
local function record_withdrawal(state, attempts)
  Ttl.ensure(task.key, Ttl.HASH, Task.running_ttl_ms(args.keep_ms, args.lock_at_most_ms))
  Task.write(task, { state = state, attempts = attempts, fence = args.fence, round = args.round })
end

local function withdraw_begun_attempt()
  local state, earlier_attempts = Task.without_latest_attempt(task)
  if job then
    Runs.drop(job, { Runs.id(args) })
    if job.fence == args.fence then Job.forget_start(job) end
    -- If an earlier attempt has run, lockAtLeastForMs still counts.
    if earlier_attempts == 0 and job.fence == args.fence then Job.end_reservation(job) end
  end
  record_withdrawal(state, earlier_attempts)
end

-- The start of this attempt has not been recorded, so the task's record describes an earlier one.
local function withdraw_missing_attempt()
  if task.state == 'running' then
    -- The earlier attempt has lost its lease. `begin` would have marked it as abandoned.
    Runs.record_end(job, Runs.id(task), { state = 'abandoned', ended_at = now })
    record_withdrawal('abandoned', task.attempts)
  else
    record_withdrawal(task.state or 'idle', task.attempts)
  end
end

local function record_in_task()
  Task.record_ending(task, {
    state = args.state,
    -- The attempt counts even if its start has not arrived.
    attempts = math.max(task.attempts, 1),
    fence = args.fence,
    round = args.round,
    ended_at = now,
    result = args.result,
    result_types = args.result_types,
    result_stored = args.result_stored,
    error = args.error,
    keep_ms = math.max(args.keep_ms, task.longest_keep_ms),
  })
end

local function record_in_job(ended_at)
  if args.state == 'succeeded' then
    Job.record_success(job, task, ended_at, args.keep_ms)
  else
    Job.record_failure(job, ended_at, args.error, args.keep_ms)
  end
  Runs.record_end(job, Runs.id(args), { state = args.state, ended_at = ended_at, details = args.details })
end

if verdict == 'ignored' then return { 'recorded', now } end
if args.state == 'withdrawn' then
  if Task.is_same_attempt(args, task) then
    withdraw_begun_attempt()
  else
    withdraw_missing_attempt()
  end
  return { 'recorded', now }
end

local ended_at = now
if verdict == 'new' then
  record_in_task()
else
  -- A repeated request. Its first execution may have been stopped before the writes below.
  ended_at = task.ended_at
end
record_in_job(ended_at)
if args.channel ~= '' then Once.notify_waiters(args.channel) end
return { 'recorded', ended_at }
