-- Starts an attempt at a task under a lease of the task's lock, or returns why it cannot. Without a lease, it
-- only returns why.
--
-- KEYS  1 the task  2 the job  3 the order of its runs  4 its runs. A key of `once` has only the first.
-- ARGV  see `args`
-- reply {"began", now, attempt, previous scheduled time or "", 1 if the job must be added to the job list,
--       1 if an earlier attempt was cut off}
--       | {"succeeded", now, attempt, end time, 1 if the result is stored, result, its types}
--       | {"running", now, latest end time}
--       | {"soon", now, earliest start time}
--       | {"exhausted", now, attempts, error}
--       | {"busy", now, when this call's turn comes, or "" if the call goes on}
--       | {"stale", now}: a later attempt has started
--       | {"mismatch", now}: the task has another fingerprint
--       | {"newer", now}: a record has a later version's format
--
-- One step, so that only one of two concurrent calls starts an attempt. A call that ends here is added to the
-- job's history in the same step.
--@acknowledged began
--@include values, ttl, hash, task, job, runs
local args = {
  -- 0 without a lease.
  fence = tonumber(ARGV[1]),
  round = tonumber(ARGV[2]),
  -- "job" or "task".
  lock = ARGV[3],
  -- 0 for no limit.
  max_attempts = tonumber(ARGV[4]),
  lock_at_most_ms = tonumber(ARGV[5]),
  lock_at_least_ms = tonumber(ARGV[6]),
  keep_ms = tonumber(ARGV[7]),
  -- nil for "-": the occurrence is not a time.
  scheduled_at = tonumber(ARGV[8]),
  schedule = ARGV[9],
  time_zone = ARGV[10],
  details = ARGV[11],
  fingerprint = ARGV[12],
  call_id = ARGV[13],
  -- The holder of the lock is known to run this task.
  held_for_task = ARGV[14] == '1',
  -- Whether the call ends with such a reply, instead of waiting.
  final_if_running = ARGV[15] == '1',
  final_if_busy = ARGV[16] == '1',
  occurrence = ARGV[17],
  -- How long the job is listed after this run, at least.
  job_keep_ms = tonumber(ARGV[18]),
  -- 0 if the job has no such setting.
  missed_after_ms = tonumber(ARGV[19]),
}

-- How long the client need not add the job to the job list again: LISTED_FOR_MS in job-list.ts.
local LISTED_FOR_MS = 1800000

-- The record of a job with a schedule outlives its history, so that a run after a long pause finds the times
-- that were missed. 400 days.
local SCHEDULED_JOB_TTL_MS = 34560000000

local ttl_ms = running_ttl_ms(args.keep_ms, args.lock_at_most_ms)
local history_ttl_ms = math.max(ttl_ms, args.job_keep_ms)
local now = server_time()
local task = read_task(KEYS[1])
if not task then
  return { 'newer', now }
end
local is_once = not KEYS[2]
if has_other_fingerprint(task, args.fingerprint) and not (is_once and is_free(task)) then
  return { 'mismatch', now }
end
local job = read_job(KEYS[2], KEYS[3], KEYS[4])

-- Refusals

local function record_skip(reason)
  local run = {
    state = 'skipped:' .. reason,
    attempt = task.attempts,
    fence = 0,
    started_at = now,
    ended_at = now,
    scheduled_at = args.scheduled_at,
    details = args.details,
  }
  add_run(job, args.call_id, run, args.keep_ms)
end

-- Returns when a refused call can start: at `free_at`, after the other occurrences that were refused.
-- Schedulers deliver again only a few times, so runs that were refused together must not return together.
local function next_turn(free_at)
  if not job then
    return free_at
  end
  local others = math.max(count_refused_occurrences(job) - 1, 0)
  return free_at + others * args.lock_at_most_ms
end

local function refuse_as_succeeded()
  -- The script that recorded the success may have been stopped before it updated the job.
  if find_outdated_run(job, run_id(task), 'succeeded') then
    record_job_success(job, task.ended_at, args.keep_ms)
    end_run(job, run_id(task), { state = 'succeeded', ended_at = task.ended_at })
  end
  record_skip('succeeded')
  local types = task.result_types or ''
  return { 'succeeded', now, task.attempts, task.ended_at, task.result_stored, task.result, types }
end

local function refuse_as_running(deadline)
  if args.final_if_running then
    record_skip('running')
  end
  return { 'running', now, deadline }
end

local function refuse_as_busy()
  if not args.final_if_busy then
    return { 'busy', now, '' }
  end
  record_skip('overlap')
  return { 'busy', now, next_turn(now + args.lock_at_most_ms) }
end

local function refuse_as_too_soon()
  if not args.final_if_busy then
    return { 'soon', now, job.reserved_until }
  end
  record_skip('too-soon')
  return { 'soon', now, next_turn(job.reserved_until) }
end

-- Whether the task's latest attempt may still be running. A later fencing token of the same lock proves that
-- its lease has ended. Without that proof, it counts until its deadline.
local function may_still_run()
  if task.state ~= 'running' then
    return false
  end
  if args.fence > 0 and args.lock == task.lock then
    return false
  end
  if task.lock == 'job' and job and job.fence > task.fence then
    return false
  end
  return now < task.deadline
end

local function is_reserved_for_other()
  return job and job.reserved_until > now and job.reserved_for ~= args.occurrence
end

-- Starting

-- Records the end of the task's latest attempt where a crash or a stopped script has left that undone.
local function close_previous_attempt()
  if task.state == 'running' then
    end_run(job, run_id(task), { state = 'abandoned', ended_at = now })
    write_task(task, { state = 'abandoned', ended_at = now, error = '' })
    task.error = ''
  elseif task.attempts > 0 then
    end_run(job, run_id(task), { state = task.state, ended_at = task.ended_at, error = task.error })
  end
end

local function has_new_schedule()
  return args.schedule ~= '' and (args.schedule ~= job.schedule or args.time_zone ~= job.time_zone)
end

-- Returns the latest scheduled time that was started before this one, or "".
local function find_previous_time()
  -- If the job had another schedule, none of the times since then was due.
  if not job or not job.latest_time or not args.scheduled_at or has_new_schedule() then
    return ''
  end
  if job.latest_time >= args.scheduled_at then
    return ''
  end
  return whole(job.latest_time)
end

local function reserve_job()
  local reserved_until = now + args.lock_at_least_ms
  if job and args.lock_at_least_ms > 0 and reserved_until > job.reserved_until then
    write_job(job, { reserved_until = reserved_until, reserved_for = args.occurrence }, ttl_ms)
  end
end

-- Returns the new attempt.
local function start_attempt()
  local attempt = {
    state = 'running',
    attempts = task.attempts + 1,
    fence = args.fence,
    round = args.round,
    started_at = now,
    deadline = now + args.lock_at_most_ms,
    lock = args.lock,
    previous_time = task.previous_time or find_previous_time(),
    interrupted = was_interrupted(task) and 1 or 0,
    fingerprint = args.fingerprint,
  }
  -- A key of `once` keeps the previous error for the calls that waited for that attempt.
  if not is_once then
    attempt.error = ''
  end
  -- Block other occurrences first. If the script is stopped in between, this one starts a little later. In
  -- the other order, another occurrence could start too early.
  reserve_job()
  set_task_ttl(task, ttl_ms)
  write_task(task, attempt)
  return attempt
end

local function update_job(attempt, must_be_listed)
  local changes = { latest_run = run_id(attempt) }
  local job_ttl_ms = history_ttl_ms
  if args.schedule ~= '' then
    changes.schedule = args.schedule
    changes.time_zone = args.time_zone
    changes.missed_after_ms = args.missed_after_ms
    -- Not before the history expires: without its schedule, a job that has stopped would look healthy.
    changes.scheduled_until = now + history_ttl_ms + SPARE_TTL_MS
    job_ttl_ms = math.max(history_ttl_ms + SPARE_TTL_MS, SCHEDULED_JOB_TTL_MS)
  end
  if has_new_schedule() then
    changes.scheduled_since = now
  end
  if args.lock == 'job' and args.fence > job.fence then
    changes.fence = args.fence
  end
  if must_be_listed then
    changes.listed_until = now + LISTED_FOR_MS
  end
  if args.scheduled_at and args.scheduled_at > (job.latest_time or 0) then
    changes.latest_time = args.scheduled_at
  end
  write_job(job, changes, job_ttl_ms)
end

-- Does the writes that follow the start of an attempt, and returns the reply.
local function report_start(attempt, must_be_listed)
  if not job then
    return { 'began', now, attempt.attempts, attempt.previous_time, 0, attempt.interrupted }
  end
  update_job(attempt, must_be_listed)
  local run = {
    state = 'running',
    attempt = attempt.attempts,
    fence = attempt.fence,
    started_at = attempt.started_at,
    scheduled_at = args.scheduled_at,
    details = args.details,
  }
  add_run(job, run_id(attempt), run, history_ttl_ms)
  local listing = must_be_listed and 1 or 0
  return { 'began', now, attempt.attempts, attempt.previous_time, listing, attempt.interrupted }
end

-- Without a lease

local function has_no_attempt_left()
  return args.max_attempts > 0 and task.attempts >= args.max_attempts
end

local function refuse_as_exhausted()
  record_skip('exhausted')
  return { 'exhausted', now, task.attempts, task.error or '' }
end

-- Lets only the first of the new occurrences that arrive within lockAtLeastForMs go on. The others are the
-- same tick under another name, and would run after it if they queued.
local function claim_arrival()
  if not job or task.state or args.lock_at_least_ms == 0 then
    return true
  end
  if now < job.arrival_until then
    return job.arrival_of == args.occurrence
  end
  write_job(job, { arrival_until = now + args.lock_at_least_ms, arrival_of = args.occurrence }, ttl_ms)
  return true
end

local function answer_without_lease()
  if args.held_for_task then
    return refuse_as_running(now + args.lock_at_most_ms)
  end
  -- An attempt that is still recorded as running is closed under the lease.
  if task.state ~= 'running' and has_no_attempt_left() then
    close_previous_attempt()
    return refuse_as_exhausted()
  end
  if not claim_arrival() then
    record_skip('too-soon')
    return { 'soon', now, next_turn(job.arrival_until) }
  end
  return refuse_as_busy()
end

-- The decision

if task.state == 'succeeded' then
  return refuse_as_succeeded()
end
if not is_once and not job then
  return { 'newer', now }
end
if task.state == 'running' and is_same_attempt(args, task) then
  -- A repeated request. Its first execution may have been stopped before the later writes, or the listing.
  return report_start(task, true)
end
if may_still_run() then
  return refuse_as_running(task.deadline)
end
if args.fence == 0 then
  return answer_without_lease()
end
if not is_later_attempt(args, task) then
  return { 'stale', now }
end
close_previous_attempt()
if has_no_attempt_left() then
  return refuse_as_exhausted()
end
if is_reserved_for_other() then
  return refuse_as_too_soon()
end
return report_start(start_attempt(), job and job.listed_until < now)
