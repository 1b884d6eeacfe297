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
--@include values, ttl, hash, task, job, runs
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

local now = server_time()
local task = read_task(KEYS[1])
if not task then
  return { 'newer', now }
end
-- False if the attempt's `begin` has not arrived, or its record was lost.
local has_begun = is_same_attempt(args, task)
if is_later_attempt(task, args) or (task.state == 'succeeded' and not has_begun) then
  return { 'stale', now }
end
-- If the job's record has a later format, it is nil and left alone. The task's record can still be written.
local job = read_job(KEYS[2], KEYS[3], KEYS[4])

-- Keeps this attempt's token and round, so that a delayed `begin` is refused as stale.
local function record_withdrawal(state, attempts)
  ensure_ttl(task.key, BLANK_HASH, running_ttl_ms(args.keep_ms, args.lock_at_most_ms))
  write_task(task, { state = state, attempts = attempts, fence = args.fence, round = args.round })
end

local function withdraw_begun_attempt()
  local earlier_attempts = task.attempts - 1
  if job then
    drop_runs(job, { run_id(args) })
    -- If an earlier attempt has run, lockAtLeastForMs still counts.
    if earlier_attempts == 0 and job.fence == args.fence then
      end_job_reservation(job)
    end
  end
  record_withdrawal(earlier_attempts > 0 and 'failed' or 'idle', earlier_attempts)
end

local function withdraw_missing_attempt()
  if task.state == 'running' then
    -- The earlier attempt has lost its lease. `begin` would have marked it as abandoned.
    end_run(job, run_id(task), { state = 'abandoned', ended_at = now })
    record_withdrawal('abandoned', task.attempts)
  else
    record_withdrawal(task.state or 'idle', task.attempts)
  end
end

local function record_in_task()
  set_task_ttl(task, args.keep_ms)
  write_task(task, {
    state = args.state,
    attempts = math.max(task.attempts, 1),
    fence = args.fence,
    round = args.round,
    ended_at = now,
    result = args.result,
    result_types = args.result_types,
    result_stored = args.result_stored,
    error = args.error,
  })
end

local function record_in_job(ended_at)
  if args.state == 'succeeded' then
    record_job_success(job, ended_at, args.keep_ms)
  else
    record_job_failure(job, ended_at, args.error, args.keep_ms)
  end
  end_run(job, run_id(args), { state = args.state, ended_at = ended_at, details = args.details })
end

-- The user may have no right to the channel. Waiters then find the result by polling.
local function notify_waiters()
  if args.channel ~= '' then
    redis.pcall('PUBLISH', args.channel, 'ask')
  end
end

if has_begun and task.state == args.state then
  -- A repeated request. Its first execution may have been stopped before it updated the job.
  record_in_job(task.ended_at)
  notify_waiters()
  return { 'recorded', task.ended_at }
end
-- The attempt has ended in another way. Only a success counts even then.
if has_begun and task.state ~= 'running' and args.state ~= 'succeeded' then
  return { 'recorded', now }
end
if args.state ~= 'withdrawn' then
  record_in_task()
  record_in_job(now)
  notify_waiters()
elseif has_begun then
  withdraw_begun_attempt()
else
  withdraw_missing_attempt()
end
return { 'recorded', now }
