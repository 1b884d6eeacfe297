-- The record of a task: an occurrence of a job, or a key of `once`. An attempt is one execution of the task's
-- function, under a lease of its lock. (In the scripts of locks, an attempt is one call of acquire.)
--
-- A script can be stopped after any command, and its writes stay. So a single `Task.write` commits a change.
-- Writes before it have no effect on their own. Writes after it are repeated by the same request or a later
-- one.
local Clock = require('locks.clock')
local Form = require('locks.form')
local Hash = require('runs.hash')
local Ttl = require('runs.ttl')

local Task = {}

-- A record outlives the latest possible end of its attempt by this long.
local TASK_SPARE_MS = 60000

-- A result that is not kept stays this long for the calls that have waited for it.
local SHARED_FOR_MS = 60000

-- `idle`: no attempt counts. The only one was withdrawn, the task was reopened, or its result is not kept.
local TASK_STATES = { 'running', 'succeeded', 'failed', 'abandoned', 'idle' }

local TASK_FIELDS = {
  -- nil if there is no record.
  Hash.text('state', 'state'),
  Hash.number('attempts', 'attempt', 0),
  -- The fencing token of the latest attempt's lease. Retries share a lease, and `round` counts them from 1.
  Hash.number('fence', 'fence', 0),
  Hash.number('round', 'round', 0),
  -- The call that began the latest attempt with the grant of its lock: see `Task.encode_begun_by`.
  Hash.text('begun_by', 'call'),
  -- For a job: the latest calls that have begun an attempt in that way, or have given up (calls.lua).
  Hash.text('calls', 'calls'),
  -- For `once`: the latest calls that have forgotten the key (forget.lua).
  Hash.text('forgotten_by', 'forgotten'),
  -- For `once`: the latest attempt whose result is not kept, and only goes to the calls that waited for it.
  Hash.number('shared_attempt', 'shared', 0),
  -- The types of that result. Legacy builds would leave them in `result_types`, beside a later result.
  Hash.text('shared_types', 'sharedtypes'),
  Hash.number('started_at', 'started'),
  Hash.number('ended_at', 'ended'),
  -- When the latest attempt must have ended.
  Hash.number('deadline', 'lasts'),
  -- The lock that it holds: "job" or "task".
  Hash.text('lock', 'lock'),
  -- The latest scheduled time of the job that was started before this task, or "".
  Hash.text('previous_time', 'before'),
  -- For a job: the scheduled time, or else when the latest attempt started.
  Hash.number('counts_for', 'due'),
  -- For a job: the longest keepForMs of its attempts. A start by hand may not know the job's.
  Hash.number('longest_keep_ms', 'keep', 0),
  -- 1 if an attempt before the latest one was cut off.
  Hash.number('interrupted', 'interrupted', 0),
  Hash.text('fingerprint', 'print'),
  -- The result as JSON, the types of its values that are not JSON, and 1 if it could be stored. After a
  -- failure of `once`, the result describes the error.
  Hash.text('result', 'result'),
  Hash.text('result_types', 'types'),
  Hash.number('result_stored', 'kept'),
  Hash.text('error', 'fault'),
}

local function is_task_state(state)
  for _, known in ipairs(TASK_STATES) do
    if state == known then return true end
  end
  return false
end

-- Returns the task, or nil if a later version wrote it.
function Task.read(key)
  local task = Hash.read(key, TASK_FIELDS)
  if not task or (task.state and not is_task_state(task.state)) then return nil end
  task.key = key
  return task
end

-- Creates an empty record with this TTL, or else reads the existing one. A new task is thus never read.
function Task.create_or_read(key, ttl_ms)
  if not Ttl.try_create(key, Ttl.HASH, ttl_ms) then return Task.read(key) end
  local task = Hash.blank(TASK_FIELDS)
  task.key = key
  task.is_new = true
  return task
end

function Task.write(task, changes)
  Hash.write(task.key, TASK_FIELDS, changes)
end

-- Call it before `Task.write`. A task without a state has no record yet, and gets one with the TTL.
function Task.set_ttl(task, ttl_ms)
  local exists = false
  if task.state then exists = redis.call('PEXPIRE', task.key, Form.digits(ttl_ms)) == 1 end
  if not exists then Ttl.create(task.key, Ttl.HASH, ttl_ms) end
end

-- Returns the TTL of records while an attempt may still run.
function Task.running_ttl_ms(keep_ms, lock_at_most_ms)
  return math.max(keep_ms, lock_at_most_ms + TASK_SPARE_MS)
end

-- Fencing token and round identify an attempt. They only increase, so comparing them detects delayed
-- requests.
function Task.is_same_attempt(one, other)
  return one.fence == other.fence and one.round == other.round
end

function Task.is_later_attempt(one, other)
  if one.fence == other.fence then return one.round > other.round end
  return one.fence > other.fence
end

-- The value of `begun_by`. It includes the fencing token because a start that does not travel with the grant
-- leaves `begun_by` as it is: the old value then no longer matches the task's token.
function Task.encode_begun_by(call_id, fence)
  return call_id .. ' ' .. Form.digits(fence)
end

-- Whether the task's running attempt was begun by this call, with its grant.
function Task.is_running_for(task, call_id)
  if task.state ~= 'running' or task.round ~= 1 then return false end
  return task.begun_by == Task.encode_begun_by(call_id, task.fence)
end

-- For an attempt that starts now: whether an earlier one was cut off, so that its effects are unknown.
function Task.was_interrupted(task)
  return task.state == 'running' or task.state == 'abandoned' or task.interrupted == 1
end

-- Whether no attempt has succeeded, is running or was cut off. A key of `once` can then be used for a request
-- with another fingerprint.
function Task.is_free(task)
  return task.state ~= 'succeeded' and not Task.was_interrupted(task)
end

-- An empty fingerprint matches every other one.
function Task.has_other_fingerprint(task, fingerprint)
  local stored = task.fingerprint or ''
  return stored ~= '' and fingerprint ~= '' and stored ~= fingerprint
end

-- The number of the latest attempt that has ended. The record's result and error are that attempt's.
function Task.ended_attempt(task)
  if task.state == 'running' then return task.attempts - 1 end
  return task.attempts
end

function Task.has_shared_result(task)
  return task.shared_attempt > 0 and task.shared_attempt == Task.ended_attempt(task)
end

-- Returns the types of the result that is remembered or shared, or "".
function Task.types_of_result(task)
  if task.state == 'succeeded' then return task.result_types or '' end
  if Task.has_shared_result(task) then return task.shared_types end
  return ''
end

-- Returns the fields of an attempt that starts now. `error` is not among them: calls of `once` that waited
-- for the previous attempt still need it. `start`: { fence, round, lock, lock_at_most_ms, fingerprint }.
function Task.next_attempt(task, start)
  local attempt = {
    state = 'running',
    attempts = task.attempts + 1,
    fence = start.fence,
    round = start.round,
    started_at = Clock.now(),
    deadline = Clock.now() + start.lock_at_most_ms,
    lock = start.lock,
    interrupted = Form.flag(Task.was_interrupted(task)),
    fingerprint = start.fingerprint,
  }
  -- A shared result lasts through one more attempt, and must not pass for the result of another request.
  local still_shares = Task.has_shared_result(task) and start.fingerprint == (task.fingerprint or '')
  if task.shared_attempt > 0 and not still_shares then attempt.shared_attempt = 0 end
  return attempt
end

-- Says what to do with a report of how an attempt ended. `ending`: { fence, round, state }.
--   "stale"     a later attempt has started, or another one has succeeded
--   "repeated"  it has been recorded
--   "ignored"   another ending of this attempt has been recorded, and only a success may replace that;
--               or it has succeeded, and the task was forgotten or reopened since
--   "new"       record it, also if the attempt's start has not arrived or was lost
function Task.judge_ending(task, ending)
  if Task.is_later_attempt(task, ending) then
    -- No attempt follows a success under the same lease, so forget.lua or reopen.lua has raised the round.
    if ending.state == 'succeeded' and task.fence == ending.fence then return 'ignored' end
    return 'stale'
  end
  if Task.is_later_attempt(ending, task) then
    -- The start of this attempt has not been recorded.
    if task.state == 'succeeded' then return 'stale' end
    return 'new'
  end
  if task.state == ending.state then return 'repeated' end
  if task.state == 'idle' and ending.state == 'succeeded' and Task.has_shared_result(task) then
    return 'repeated'
  end
  if task.state == 'running' or ending.state == 'succeeded' then return 'new' end
  return 'ignored'
end

-- Commits how an attempt ended. `ending` has the fields below, and `keep_ms`. A success that is kept for
-- 0 ms leaves the task idle, so that the next call runs again, whatever its version.
function Task.record_ending(task, ending)
  local ttl_ms = ending.keep_ms
  local changes = {
    state = ending.state,
    attempts = ending.attempts,
    fence = ending.fence,
    round = ending.round,
    ended_at = ending.ended_at,
    result = ending.result,
    result_types = ending.result_types,
    result_stored = ending.result_stored,
    error = ending.error,
  }
  -- An attempt whose start was lost has the number of the one before it, but not its result.
  if task.shared_attempt == ending.attempts then changes.shared_attempt = 0 end
  if ending.keep_ms == 0 then
    ttl_ms = SHARED_FOR_MS
    changes.state = 'idle'
    changes.shared_attempt = ending.attempts
    changes.shared_types = ending.result_types
    changes.result_types = ''
    changes.interrupted = 0
    changes.error = ''
  end
  Task.set_ttl(task, ttl_ms)
  Task.write(task, changes)
end

-- Returns the state and the number of attempts without the latest one, which never ran.
function Task.without_latest_attempt(task)
  local attempts = task.attempts - 1
  if attempts == 0 then return 'idle', 0 end
  return 'failed', attempts
end

-- Commits that an attempt never ran. The record keeps its token and round, so that a delayed start is stale.
function Task.record_withdrawal(task, attempt, ttl_ms)
  local state, attempts = task.state or 'idle', task.attempts
  if Task.is_same_attempt(attempt, task) then
    state, attempts = Task.without_latest_attempt(task)
  elseif state == 'running' then
    -- The start of this attempt has not been recorded. The earlier one has lost its lease.
    state = 'abandoned'
  end
  Ttl.ensure(task.key, Ttl.HASH, ttl_ms)
  Task.write(task, { state = state, attempts = attempts, fence = attempt.fence, round = attempt.round })
end

return Task
