-- Records the end of a job attempt, or withdraws one that never ran. See ../finish.lua for the replies. `job`
-- is nil if its record has a newer format, but the task record can still be written.
local Clock = require('locks.server-clock')
local Job = require('jobs.job-record')
local Runs = require('jobs.run-history')
local Start = require('jobs.record-attempt-start')
local Task = require('runs.task-record')

local Finish = {}

-- `...`: the arguments of ../finish.lua.
function Finish.decode_args(...)
  local words = { ... }
  return {
    fence = tonumber(words[1]),
    round = tonumber(words[2]),
    -- "succeeded", "failed", "abandoned" or "withdrawn".
    state = words[3],
    result = words[4],
    result_stored = tonumber(words[5]),
    error = words[6],
    keep_ms = tonumber(words[7]),
    details = words[8],
    lock_at_most_ms = tonumber(words[9]),
    result_types = words[10],
  }
end

local function withdraw_from_job(attempt, task, job)
  if Task.is_same_attempt(attempt, task) then
    Runs.drop(job, { Runs.id(attempt) })
    if job.fence == attempt.fence then Job.forget_start(job) end
    -- Lift the lockAtLeastForMs reservation only if this was the first attempt. If an earlier attempt ran,
    -- the reservation still applies.
    if task.attempts == 1 and job.fence == attempt.fence then Job.end_reservation(job) end
  elseif task.state == 'running' then
    -- The withdrawn attempt's start was never recorded, so the attempt that's recorded as running is the
    -- previous one. Mark that attempt as abandoned, as the start would have done.
    Runs.record_end(job, Runs.id(task), { state = 'abandoned', ended_at = Clock.now() })
  end
end

-- `attempt`: { fence, round }. The task is kept for at least `ttl_ms`.
function Finish.withdraw(attempt, task, job, ttl_ms)
  if job then withdraw_from_job(attempt, task, job) end
  Task.record_withdrawal(task, attempt, ttl_ms)
end

-- Returns the history entry of a successful attempt if the records prove what its start wrote. A success also
-- proves that the start script ran to its end.
local function known_run(args, task, job)
  local id = Runs.id(args)
  if args.state ~= 'succeeded' or task.state ~= 'running' or task.lock ~= 'job' then return nil end
  -- Trimming never drops the latest run, but the whole history can expire.
  if not job or job.latest_run ~= id or job.history_until <= Clock.now() then return nil end
  local noted_id, scheduled_at = string.match(job.start_note or '', '^(%S+) (%S+)$')
  if noted_id ~= id then return nil end
  return {
    attempt = task.attempts,
    fence = task.fence,
    started_at = task.started_at,
    scheduled_at = tonumber(scheduled_at),
  }
end

-- Whether the TTL that the start set is keepForMs plus the slack, and some of the slack is left.
local function has_slack(args, task)
  local keep_ms = task.longest_keep_ms
  local is_keep_longest = args.keep_ms <= keep_ms
    and Task.running_ttl_ms(keep_ms, args.lock_at_most_ms) == keep_ms
  return is_keep_longest and Clock.now() < task.started_at + Start.slack_ms(keep_ms)
end

local function record_in_task(args, task, has_ttl)
  Task.record_outcome(task, {
    state = args.state,
    -- The attempt counts even if its start request never arrived.
    attempts = math.max(task.attempts, 1),
    fence = args.fence,
    round = args.round,
    ended_at = Clock.now(),
    result = args.result,
    result_types = args.result_types,
    result_stored = args.result_stored,
    error = args.error,
    keep_ms = math.max(args.keep_ms, task.longest_keep_ms),
    has_ttl = has_ttl,
  })
end

local function record_in_job(args, task, job, ended_at, run)
  if args.state == 'succeeded' then
    Job.record_success(job, task, ended_at, args.keep_ms)
  else
    Job.record_failure(job, ended_at, args.error, args.keep_ms)
  end
  local outcome = { state = args.state, ended_at = ended_at, details = args.details }
  Runs.record_end(job, Runs.id(args), outcome, run)
end

-- `...`: the job's three keys.
function Finish.run(args, task_key, ...)
  local now = Clock.now()
  local task = Task.read(task_key)
  if not task then return { 'newer', now } end
  local status = Task.classify_outcome(task, args)
  if status == 'stale' then return { 'stale', now } end
  if status == 'ignored' then return { 'recorded', now } end
  local job = Job.read(...)
  if args.state == 'withdrawn' then
    Finish.withdraw(args, task, job, Task.running_ttl_ms(args.keep_ms, args.lock_at_most_ms))
    return { 'recorded', now }
  end

  local ended_at = now
  local run = known_run(args, task, job)
  if status == 'new' then
    record_in_task(args, task, run and has_slack(args, task))
  else
    -- This is a retry. The original request may have been interrupted before the writes below.
    ended_at = task.ended_at
  end
  record_in_job(args, task, job, ended_at, run)
  return { 'recorded', ended_at }
end

return Finish
