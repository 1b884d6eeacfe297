-- Forgets the result and the fingerprint of a key of `once`, unless it is running.
--
-- KEYS  1 the task
-- ARGV  1 the id of the call  2 the fencing token of the attempt whose result is meant; 0 for any
-- reply {"forgotten" | "running", now}
--       | {"other", now}: the latest attempt is not the one that is meant
--       | {"newer", now}: the record has a later version's format
--
-- One step, since an attempt could start between two.
--@acknowledged forgotten
local Clock = require('locks.clock')
local Recent = require('locks.recent')
local Task = require('runs.task')

local call_id = ARGV[1]
local meant_fence = tonumber(ARGV[2])

local now = Clock.now()
local task = Task.read(KEYS[1])
if not task then return { 'newer', now } end
local forgotten_by = task.forgotten_by or Recent.EMPTY
-- A repeated request must not forget a later result.
if Recent.has(forgotten_by, call_id) then return { 'forgotten', now } end
if task.state == 'running' and now < task.deadline then return { 'running', now } end
if task.state and task.state ~= 'idle' then
  if meant_fence > 0 and task.fence ~= meant_fence then return { 'other', now } end
  -- The record stays, with a later round, so that delayed requests of the forgotten attempt are stale.
  Task.write(task, {
    state = 'idle',
    attempts = 0,
    round = task.round + 1,
    interrupted = 0,
    fingerprint = '',
    result = '',
    result_types = '',
    error = '',
    forgotten_by = Recent.add(forgotten_by, call_id),
  })
end
return { 'forgotten', now }
