-- Starts an attempt at an occurrence under a lease of its lock, or returns why it cannot. A call that did not
-- get the lock also runs this script, to learn whether it should wait.
--
-- KEYS  1 the task  2 the job  3 the order of its runs  4 its runs
-- ARGV  see `args`
-- reply {"began", now, attempt, previous scheduled time or "", 1 if the job must be added to the job list,
--       1 if an earlier attempt was cut off}
--       | {"succeeded", now, attempt, end time, 1 if the result is stored, result, its types}
--       | {"running", now, latest end time}
--       | {"soon", now, earliest start time}
--       | {"exhausted", now, attempts, error}
--       | {"busy", now, when to deliver it again, or "" if the call waits for the lock}
--       | {"stale", now}: a later attempt has started
--       | {"mismatch", now}: the task has another fingerprint
--       | {"newer", now}: a record has a later version's format
--
-- One step, so that only one of two concurrent calls starts an attempt. A call that ends here is added to the
-- job's history in the same step.
--@acknowledged began
local Clock = require('locks.clock')
local Job = require('jobs.job')
local Refuse = require('jobs.refuse')
local Start = require('jobs.start')
local Task = require('runs.task')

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
  -- Without a lease: the client knows that the lock's holder is running this very task.
  held_for_task = ARGV[14] == '1',
  -- Whether the call gives up, instead of waiting, if this task is running.
  final_if_running = ARGV[15] == '1',
  -- The same if another occurrence is running, or has started too recently.
  final_if_busy = ARGV[16] == '1',
  occurrence = ARGV[17],
  -- How long the job is listed after this run, at least.
  job_keep_ms = tonumber(ARGV[18]),
  -- 0 if the call has no such setting.
  missed_after_ms = tonumber(ARGV[19]),
}

local now = Clock.now()
local task = Task.read(KEYS[1])
if not task then return { 'newer', now } end
if Task.has_other_fingerprint(task, args.fingerprint) then return { 'mismatch', now } end
local job = Job.read(KEYS[2], KEYS[3], KEYS[4])
local call = { args = args, task = task, job = job }

-- Whether the task's latest attempt may still be running. A later fencing token of the same lock proves that
-- its lease has ended. Without that proof, it counts until its deadline.
local function may_still_run()
  if task.state ~= 'running' then return false end
  local caller_has_its_lock = args.fence > 0 and args.lock == task.lock
  local other_run_had_its_lock = task.lock == 'job' and job.fence > task.fence
  if caller_has_its_lock or other_run_had_its_lock then return false end
  return now < task.deadline
end

local function has_no_attempt_left()
  return args.max_attempts > 0 and task.attempts >= args.max_attempts
end

local function is_reserved_for_other()
  return job.reserved_until > now and job.reserved_for ~= args.occurrence
end

local function answer_without_lease()
  if args.held_for_task then return Refuse.as_running(call, now + args.lock_at_most_ms) end
  -- Only a call with a lease may declare a running attempt abandoned.
  if task.state ~= 'running' and has_no_attempt_left() then
    Start.close_previous_attempt(call)
    return Refuse.as_exhausted(call)
  end
  if not Start.claim_arrival(call) then return Refuse.as_same_tick(call) end
  return Refuse.as_busy(call)
end

local function answer_under_lease()
  if not Task.is_later_attempt(args, task) then return { 'stale', now } end
  Start.close_previous_attempt(call)
  if has_no_attempt_left() then return Refuse.as_exhausted(call) end
  if is_reserved_for_other() then return Refuse.as_too_soon(call) end
  local attempt = Start.write_attempt(call)
  return Start.report(call, attempt, { must_be_listed = job.listed_until < now })
end

if task.state == 'succeeded' then return Refuse.as_succeeded(call) end
if not job then return { 'newer', now } end
if task.state == 'running' and Task.is_same_attempt(args, task) then
  -- A repeated request. Its first execution may have been stopped before it updated the job, and the client
  -- has not seen whether it must add the job to the list.
  return Start.report(call, task, { must_be_listed = true })
end
if may_still_run() then return Refuse.as_running(call, task.deadline) end
if args.fence == 0 then return answer_without_lease() end
return answer_under_lease()
