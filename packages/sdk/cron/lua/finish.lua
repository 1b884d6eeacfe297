-- Records the end of a job's attempt, or withdraws one that never ran.
--
-- KEYS  1 the task  2 the job  3 the order of its runs  4 its runs
-- ARGV  see `args`
-- reply {"recorded", now}
--       | {"stale", now}: a later attempt has started, or another one has succeeded
--       | {"newer", now}: the task's record has a later version's format
--
-- One step, so that an attempt cannot overwrite a later one.
--@acknowledged recorded
local Clock = require('locks.clock')
local Job = require('jobs.job')
local Runs = require('jobs.runs')
local Task = require('runs.task')

local args = {
  fence = tonumber(ARGV[1]),
  round = tonumber(ARGV[2]),
  -- "succeeded", "failed", "abandoned" or "withdrawn".
  state = ARGV[3],
  result = ARGV[4],
  -- 0 with "failed" is a refusal: nothing was done.
  result_stored = tonumber(ARGV[5]),
  error = ARGV[6],
  keep_ms = tonumber(ARGV[7]),
  details = ARGV[8],
  lock_at_most_ms = tonumber(ARGV[9]),
  result_types = ARGV[10],
}

local now = Clock.now()
local task = Task.read(KEYS[1])
if not task then return { 'newer', now } end
local verdict = Task.judge_ending(task, args)
if verdict == 'stale' then return { 'stale', now } end
-- If the job's record has a later format, it is nil and left alone. The task's record can still be written.
local job = Job.read(KEYS[2], KEYS[3], KEYS[4])

local function withdraw_from_job()
  if Task.is_same_attempt(args, task) then
    Runs.drop(job, { Runs.id(args) })
    if job.fence == args.fence then Job.forget_start(job) end
    -- If an earlier attempt has run, lockAtLeastForMs still counts.
    if task.attempts == 1 and job.fence == args.fence then Job.end_reservation(job) end
  elseif task.state == 'running' then
    -- The start of this attempt has not been recorded. It would have marked the earlier one as abandoned.
    Runs.record_end(job, Runs.id(task), { state = 'abandoned', ended_at = now })
  end
end

-- A refusal does not count. Any other attempt does, even if its start has not arrived.
local function counted_attempts()
  local is_refusal = args.state == 'failed' and args.result_stored == 0
  if not is_refusal then return math.max(task.attempts, 1) end
  if Task.is_same_attempt(args, task) then return task.attempts - 1 end
  return task.attempts
end

local function record_in_task()
  Task.record_ending(task, {
    state = args.state,
    attempts = counted_attempts(),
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
  if job then withdraw_from_job() end
  Task.record_withdrawal(task, args, Task.running_ttl_ms(args.keep_ms, args.lock_at_most_ms))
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
return { 'recorded', ended_at }
