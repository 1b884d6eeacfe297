-- Allows a task to run again, with all of its attempts.
--
-- KEYS  1 the task  2 the job  3 the order of its runs  4 its runs. A key of `once` has only the first.
-- ARGV  1 "1" to reopen a success too  2 the id of an attempt whose lease is known to have ended, or ""
-- reply {"reopened" | "succeeded" | "running" | "unknown", now}
--       | {"newer", now}: the record has a later version's format
--
-- One step, since an attempt could start between two. The record stays, so that delayed requests are still
-- refused.
local Clock = require('locks.clock')
local Form = require('locks.form')
local Job = require('jobs.job')
local Runs = require('jobs.runs')
local Task = require('runs.task')

local force = ARGV[1] == '1'
local abandoned_id = ARGV[2]

local now = Clock.now()
local task = Task.read(KEYS[1])
if not task then return { 'newer', now } end
if not task.state then return { 'unknown', now } end
if task.state == 'succeeded' and not force then return { 'succeeded', now } end
if task.state == 'running' then
  if now < task.deadline and Runs.id(task) ~= abandoned_id then return { 'running', now } end
  local job = Job.read(KEYS[2], KEYS[3], KEYS[4])
  Runs.record_end(job, Runs.id(task), { state = 'abandoned', ended_at = now })
end
local reopened = { state = 'idle', attempts = 0, result = '', result_types = '' }
reopened.interrupted = Form.flag(Task.was_interrupted(task))
-- A later round makes a repeated report of that success stale, so that it cannot close the task again.
-- An attempt that has not succeeded keeps its round: it may still report a success.
if task.state == 'succeeded' then reopened.round = task.round + 1 end
Task.write(task, reopened)
return { 'reopened', now }
