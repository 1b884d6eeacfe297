-- Builds begin-attempt.lua's replies for calls that can't start. If the reply is final, the call is added to
-- the history.
-- `call`: { args, task, job }, from `Begin.read`.
local Clock = require('locks.server-clock')
local Job = require('jobs.job-record')
local Runs = require('jobs.run-history')

local Reject = {}

-- Returns the history entry of the task's latest attempt.
local function record_skip(call, reason)
  if not call.job then return end
  local skip = {
    state = 'skipped:' .. reason,
    attempt = call.task.attempts,
    fence = 0,
    started_at = Clock.now(),
    ended_at = Clock.now(),
    scheduled_at = call.args.scheduled_at,
    details = call.args.details,
  }
  Runs.keep(call.job, call.args.keep_ms)
  return Runs.add_skip(call.job, call.args.call_id, skip, Runs.id(call.task))
end

-- Returns when a rejected call can start: `free_at`, plus lockAtMostForMs for each other rejected
-- occurrence. This staggers the retries. Schedulers retry only a few times, so occurrences that kept
-- colliding would run out of retries.
local function next_turn(call, free_at)
  local others = math.max(Runs.count_refused_occurrences(call.job) - 1, 0)
  return free_at + others * call.args.lock_at_most_ms
end

-- The client compares the run's source, which is in its details, with its own (job/run-source.ts).
-- Occurrences that may overlap have separate locks, so another occurrence's run can have the same ID.
local function details_of(call, run)
  if run and Runs.is_for(run, call.args.details) then return run.details end
  return ''
end

function Reject.as_succeeded(call)
  local task, job = call.task, call.job
  local run = record_skip(call, 'succeeded')
  -- The script that recorded the success may have been interrupted before updating the job.
  if run and run.state ~= 'succeeded' then
    Job.record_success(job, task, task.ended_at, call.args.keep_ms)
    Runs.record_end(job, Runs.id(task), { state = 'succeeded', ended_at = task.ended_at })
  end
  return {
    'succeeded',
    Clock.now(),
    task.attempts,
    task.ended_at,
    task.result_stored,
    task.result,
    task.result_types or '',
    details_of(call, run),
  }
end

function Reject.as_running(call, deadline)
  if not call.args.final_if_running then return { 'running', Clock.now(), deadline, '' } end
  local run = record_skip(call, 'running')
  -- The lock's holder may not have started its attempt yet.
  if call.task.state ~= 'running' then run = nil end
  return { 'running', Clock.now(), deadline, details_of(call, run) }
end

function Reject.as_busy(call)
  if not call.args.final_if_busy then return { 'busy', Clock.now(), '' } end
  record_skip(call, 'overlap')
  return { 'busy', Clock.now(), next_turn(call, Clock.now() + call.args.lock_at_most_ms) }
end

local function skip_as_too_soon(call, free_at)
  record_skip(call, 'too-soon')
  return { 'soon', Clock.now(), next_turn(call, free_at) }
end

-- Another occurrence started less than lockAtLeastForMs ago. Queuing calls wait out that period.
function Reject.as_too_soon(call)
  local free_at = call.job.reserved_until
  if not call.args.final_if_busy then return { 'soon', Clock.now(), free_at } end
  return skip_as_too_soon(call, free_at)
end

-- Another occurrence arrived less than lockAtLeastForMs ago. This one duplicates that schedule tick, so it's
-- skipped even if the call could wait.
function Reject.as_same_tick(call)
  return skip_as_too_soon(call, call.job.arrival_until)
end

function Reject.as_exhausted(call)
  record_skip(call, 'exhausted')
  return { 'exhausted', Clock.now(), call.task.attempts, call.task.error or '' }
end

return Reject
