-- The record of a job: what its occurrences share. A key of `once` has no job. Its scripts pass nil, and the
-- functions that record something for a job then do nothing.
local Clock = require('locks.clock')
local Hash = require('runs.hash')
local Ttl = require('runs.ttl')

local Job = {}

local JOB_FIELDS = {
  -- The schedule, down to `scheduled_until`. A run without a schedule does not change these fields.
  Hash.text('schedule', 'cron'),
  Hash.text('time_zone', 'zone'),
  Hash.number('scheduled_since', 'since'),
  -- 0 if the job has no such setting.
  Hash.number('missed_after_ms', 'missed_after', 0),
  -- After this time the job counts as having no schedule. Every scheduled run postpones it.
  Hash.number('scheduled_until', 'kept_until'),
  -- The latest scheduled time that was started.
  Hash.number('latest_time', 'latest'),
  -- lockAtLeastForMs: until `reserved_until`, only the occurrence `reserved_for` may start.
  Hash.number('reserved_until', 'held', 0),
  Hash.text('reserved_for', 'holder'),
  -- lockAtLeastForMs for calls that would queue: until `arrival_until`, `arrival_of` is the only new
  -- occurrence that may wait for the lock (start.lua).
  Hash.number('arrival_until', 'arrival_until', 0),
  Hash.text('arrival_of', 'arrival_of'),
  -- The fencing token of the latest run under the job's lock.
  Hash.number('fence', 'fence', 0),
  -- When that run started. Missing if it was withdrawn.
  Hash.number('started_at', 'started'),
  -- The id of the latest run that started. Skipped deliveries do not push it out of the history.
  Hash.text('latest_run', 'run'),
  -- How many runs have started, which says when to trim the history (start.lua). Legacy builds do not count.
  Hash.number('run_count', 'runs', 0),
  Hash.number('succeeded_at', 'success'),
  -- The latest `counts_for` of a task that has succeeded. The latest success may be that of an earlier time.
  Hash.number('succeeded_until', 'met'),
  -- When a run last failed. A crashed run has no known end, so it counts with its start.
  Hash.number('failed_at', 'failure'),
  Hash.text('error', 'fault'),
  -- Until when the job need not be added to the job list again (update-list.lua).
  Hash.number('listed_until', 'listed', 0),
  -- This record does not expire before then, so a write need not ask for its TTL.
  Hash.number('lives_until', 'lives', 0),
}

-- Returns the job, or nil if there is no key or a later version wrote it. runs.lua describes the other keys.
function Job.read(key, order_key, runs_key)
  if not key then return nil end
  local job = Hash.read(key, JOB_FIELDS)
  if job then
    job.key = key
    job.order_key = order_key
    job.runs_key = runs_key
  end
  return job
end

-- The record is then kept for at least `ttl_ms`.
function Job.write(job, changes, ttl_ms)
  if job.lives_until < Clock.now() + ttl_ms then
    job.lives_until = Clock.now() + Ttl.ensure(job.key, Ttl.HASH, ttl_ms)
    changes.lives_until = job.lives_until
  end
  Hash.write(job.key, JOB_FIELDS, changes)
end

function Job.end_reservation(job)
  Hash.delete(job.key, JOB_FIELDS, { reserved_until = true, reserved_for = true })
end

function Job.forget_start(job)
  Hash.delete(job.key, JOB_FIELDS, { started_at = true })
end

-- Adds the start of a run under the job's lock to `changes`. A new lease proves that the run before it is
-- over. If no run has ended since that one started, it has crashed, and only this records it for good: the
-- history may drop it before anybody looks.
function Job.add_start(job, changes, attempt)
  if attempt.fence < job.fence then return end
  changes.fence = attempt.fence
  changes.started_at = attempt.started_at
  local succeeded_at, failed_at = job.succeeded_at or 0, job.failed_at or 0
  if attempt.fence > job.fence and (job.started_at or 0) > math.max(succeeded_at, failed_at) then
    changes.failed_at = job.started_at
    -- An error from before the latest success does not explain this failure.
    if succeeded_at > failed_at then changes.error = '' end
  end
end

-- Call it before `Runs.record_end`. A later script takes the ended run in the history as proof that the
-- job has been updated, too (refuse.lua).
function Job.record_success(job, task, at, ttl_ms)
  if not job then return end
  local changes = {}
  if at > (job.succeeded_at or 0) then changes.succeeded_at = at end
  local counts_for = task.counts_for or at
  if counts_for > (job.succeeded_until or 0) then changes.succeeded_until = counts_for end
  if next(changes) then Job.write(job, changes, ttl_ms) end
end

-- The job keeps the error, so that it is known after the history has dropped the run.
function Job.record_failure(job, at, error_text, ttl_ms)
  if job and at > (job.failed_at or 0) then Job.write(job, { failed_at = at, error = error_text }, ttl_ms) end
end

return Job
