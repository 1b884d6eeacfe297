-- The record of a task: an occurrence of a job, or a key of `once`.
--
-- A script can be stopped after any command, and its writes stay. So a single `write_task` commits a change.
-- Writes before it have no effect on their own. Writes after it are repeated by the same request or a later
-- one.

-- A record outlives the latest possible end of its attempt by this long.
local TASK_SPARE_MS = 60000

-- `idle`: no attempt counts, since the only one was withdrawn or the task was reopened.
local TASK_STATES = { 'running', 'succeeded', 'failed', 'abandoned', 'idle' }

local TASK_FIELDS = {
  -- nil if there is no record.
  text_field('state', 'state'),
  number_field('attempts', 'attempt', 0),
  -- The fencing token of the latest attempt, and the attempt's number under that lease.
  number_field('fence', 'fence', 0),
  number_field('round', 'round', 0),
  number_field('started_at', 'started'),
  number_field('ended_at', 'ended'),
  -- When the latest attempt must have ended.
  number_field('deadline', 'lasts'),
  -- The lock that it holds: "job" or "task".
  text_field('lock', 'lock'),
  -- The latest scheduled time of the job that was started before this task, or "".
  text_field('previous_time', 'before'),
  -- 1 if an attempt before the latest one was cut off.
  number_field('interrupted', 'interrupted', 0),
  text_field('fingerprint', 'print'),
  -- The result as JSON, the types of its values that are not JSON, and 1 if it could be stored.
  text_field('result', 'result'),
  text_field('result_types', 'types'),
  number_field('result_stored', 'kept'),
  text_field('error', 'fault'),
}

local function is_task_state(state)
  for _, known in ipairs(TASK_STATES) do
    if state == known then
      return true
    end
  end
  return false
end

-- Returns the task, or nil if a later version wrote it.
local function read_task(key)
  local task = read_hash(key, TASK_FIELDS)
  if not task or (task.state and not is_task_state(task.state)) then
    return nil
  end
  task.key = key
  return task
end

local function write_task(task, changes)
  write_hash(task.key, TASK_FIELDS, changes)
end

-- Call it before `write_task`.
local function set_task_ttl(task, ttl_ms)
  if task.state then
    redis.call('PEXPIRE', task.key, whole(ttl_ms))
  else
    create_key(task.key, BLANK_HASH, ttl_ms)
  end
end

-- Returns the TTL of records while an attempt may still run.
local function running_ttl_ms(keep_ms, lock_at_most_ms)
  return math.max(keep_ms, lock_at_most_ms + TASK_SPARE_MS)
end

-- Fencing token and round identify an attempt. They only increase, so comparing them detects delayed
-- requests.
local function is_same_attempt(one, other)
  return one.fence == other.fence and one.round == other.round
end

local function is_later_attempt(one, other)
  if one.fence == other.fence then
    return one.round > other.round
  end
  return one.fence > other.fence
end

-- For an attempt that starts now: whether an earlier one was cut off, so that its effects are unknown.
local function was_interrupted(task)
  return task.state == 'running' or task.state == 'abandoned' or task.interrupted == 1
end

-- Whether every attempt has ended with an error of its own. A key of `once` is then free for another request.
local function is_free(task)
  return task.state ~= 'succeeded' and not was_interrupted(task)
end

-- An empty fingerprint matches every other one.
local function has_other_fingerprint(task, fingerprint)
  local stored = task.fingerprint or ''
  return stored ~= '' and fingerprint ~= '' and stored ~= fingerprint
end
