-- The record of a job: what its occurrences share. A key of `once` has no job. Its scripts pass nil, and the
-- functions that record something for a job then do nothing.

local JOB_FIELDS = {
  -- A run without a schedule leaves these five as they are.
  text_field('schedule', 'cron'),
  text_field('time_zone', 'zone'),
  number_field('scheduled_since', 'since'),
  -- 0 if the job has no such setting.
  number_field('missed_after_ms', 'missed_after', 0),
  -- Until when the schedule counts, unless a run uses it again.
  number_field('scheduled_until', 'kept_until'),
  -- The latest scheduled time that was started.
  number_field('latest_time', 'latest'),
  -- lockAtLeastForMs: until `reserved_until`, only the occurrence `reserved_for` may start.
  number_field('reserved_until', 'held', 0),
  text_field('reserved_for', 'holder'),
  -- The same between the arrivals of deliveries that queue.
  number_field('arrival_until', 'arrival_until', 0),
  text_field('arrival_of', 'arrival_of'),
  -- The fencing token of the latest run under the job's lock.
  number_field('fence', 'fence', 0),
  -- The id of the latest run that started. Skipped deliveries do not push it out of the history.
  text_field('latest_run', 'run'),
  number_field('succeeded_at', 'success'),
  number_field('failed_at', 'failure'),
  text_field('error', 'fault'),
  -- Until when the job need not be added to the job list again (update-list.lua).
  number_field('listed_until', 'listed', 0),
}

-- Returns the job, or nil if there is no key or a later version wrote it. runs.lua describes the other keys.
local function read_job(key, order_key, runs_key)
  if not key then
    return nil
  end
  local job = read_hash(key, JOB_FIELDS)
  if job then
    job.key = key
    job.order_key = order_key
    job.runs_key = runs_key
  end
  return job
end

local function write_job(job, changes, ttl_ms)
  ensure_ttl(job.key, BLANK_HASH, ttl_ms)
  write_hash(job.key, JOB_FIELDS, changes)
end

local function end_job_reservation(job)
  delete_fields(job.key, JOB_FIELDS, { reserved_until = true, reserved_for = true })
end

-- Call it before the run is updated in the history, because the history shows that both are done.
local function record_job_success(job, at, ttl_ms)
  if job and at > (job.succeeded_at or 0) then
    write_job(job, { succeeded_at = at }, ttl_ms)
  end
end

-- The job keeps the error, so that it is known after the history has dropped the run.
local function record_job_failure(job, at, error_text, ttl_ms)
  if job and at > (job.failed_at or 0) then
    write_job(job, { failed_at = at, error = error_text }, ttl_ms)
  end
end
