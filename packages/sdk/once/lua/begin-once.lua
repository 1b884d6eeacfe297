-- Starts an attempt for a `once` key under a lease on its lock, or returns why it can't. Used by clients
-- that can't piggyback on lock requests, such as over the lock service. Others run acquire-and-begin.lua.
--
-- KEYS  1 the task
-- ARGV  see `args`
-- reply same as cron/lua/begin.lua, the equivalent for jobs
--
-- Atomic so that only one of two concurrent calls starts an attempt.
--@acknowledged began
local Clock = require('locks.server-clock')
local Task = require('runs.task-record')

local args = {
  -- 0 without a lease.
  fence = tonumber(ARGV[1]),
  round = tonumber(ARGV[2]),
  lock = ARGV[3],
  -- 0 for no limit.
  max_attempts = tonumber(ARGV[4]),
  lock_at_most_ms = tonumber(ARGV[5]),
  keep_ms = tonumber(ARGV[6]),
  fingerprint = ARGV[7],
  -- Whether the client knows that the lock holder is running this exact task. Only used in a request without
  -- a lease.
  held_for_task = ARGV[8] == '1',
  -- Whether the call gives up if the lock is held, and so needs to know when to retry.
  final_if_busy = ARGV[9] == '1',
}

local now = Clock.now()
local task = Task.read(KEYS[1])
if not task then return { 'newer', now } end

local function report_start(attempt)
  return { 'began', now, attempt.attempts, '', 0, attempt.interrupted }
end

-- Whether the recorded attempt may still be running. It has ended if this caller now holds the lock that the
-- attempt used. Otherwise, assume it runs until its deadline.
local function may_still_run()
  local caller_has_its_lock = args.fence > 0 and args.lock == task.lock
  return task.state == 'running' and not caller_has_its_lock and now < task.deadline
end

local function has_no_attempt_left()
  return args.max_attempts > 0 and task.attempts >= args.max_attempts
end

local function refuse_as_exhausted()
  return { 'exhausted', now, task.attempts, task.error or '' }
end

local function reply_without_lease()
  if args.held_for_task then return { 'running', now, now + args.lock_at_most_ms } end
  if task.state ~= 'running' and has_no_attempt_left() then return refuse_as_exhausted() end
  if args.final_if_busy then return { 'busy', now, now + args.lock_at_most_ms } end
  return { 'busy', now, '' }
end

local function reply_with_lease()
  if not Task.is_later_attempt(args, task) then return { 'stale', now } end
  if task.state == 'running' then
    -- The previous attempt crashed and has no error to share.
    Task.write(task, { state = 'abandoned', ended_at = now, error = '' })
    task.state, task.error = 'abandoned', ''
  end
  if has_no_attempt_left() then return refuse_as_exhausted() end
  local attempt = Task.next_attempt(task, args)
  Task.set_ttl(task, Task.running_ttl_ms(args.keep_ms, args.lock_at_most_ms))
  Task.write(task, attempt)
  return report_start(attempt)
end

if Task.has_other_fingerprint(task, args.fingerprint) and not Task.is_free(task) then
  return { 'mismatch', now }
end
if task.state == 'succeeded' then
  local types = Task.types_of_result(task)
  return { 'succeeded', now, task.attempts, task.ended_at, task.result_stored, task.result, types }
end
local is_repetition = task.state == 'running' and Task.is_same_attempt(args, task)
if is_repetition then return report_start(task) end
if may_still_run() then return { 'running', now, task.deadline } end
if args.fence == 0 then return reply_without_lease() end
return reply_with_lease()
