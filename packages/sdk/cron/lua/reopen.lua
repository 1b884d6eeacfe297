-- Lets a task run again and resets its attempt count.
--
-- KEYS  1 task  2 job  3 run order  4 runs. A `once` key has only the first.
-- ARGV  1 "1" to also reopen a success
--       2 ID of an attempt whose lease is known to have ended, or ""
--       3 the call ID
-- reply {"reopened" | "succeeded" | "running" | "unknown", now}
--       | {"newer", now}: a newer version wrote the record
--
-- Must be atomic, or an attempt could start midway. The record is kept so that delayed requests are still
-- rejected.
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')
local Job = require('jobs.job-record')
local Recent = require('locks.recent-attempts')
local Runs = require('jobs.run-history')
local Task = require('runs.task-record')

local force = ARGV[1] == '1'
local abandoned_id = ARGV[2]
local call_id = ARGV[3]

local now = Clock.now()
local task = Task.read(KEYS[1])
if not task then return { 'newer', now } end
if not task.state then return { 'unknown', now } end
local forgotten_by = task.forgotten_by or Recent.EMPTY
-- A resent request must not reopen the rerun that its first copy allowed.
if Recent.has(forgotten_by, call_id) then return { 'reopened', now } end
if task.state == 'succeeded' and not force then return { 'succeeded', now } end
if task.state == 'running' then
  if now < task.deadline and Runs.id(task) ~= abandoned_id then return { 'running', now } end
  local job = Job.read(KEYS[2], KEYS[3], KEYS[4])
  Runs.record_end(job, Runs.id(task), { state = 'abandoned', ended_at = now })
end
local reopened = { state = 'idle', attempts = 0, result = '', result_types = '' }
reopened.forgotten_by = Recent.add(forgotten_by, call_id)
reopened.interrupted = Form.flag(Task.was_interrupted(task))
-- When reopening a success, advance the round. A duplicate report of that success is then stale, so it can't
-- mark the task succeeded again. An attempt that hasn't succeeded keeps its round, because it may still
-- report success.
if task.state == 'succeeded' then reopened.round = task.round + 1 end
Task.write(task, reopened)
return { 'reopened', now }
