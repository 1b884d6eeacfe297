-- Clears a `once` key's result and fingerprint, unless the key is running.
--
-- KEYS  1 the task
-- ARGV  1 the call ID
--       2 the fencing token of the attempt to clear; 0 for any
--       3 the fencing token of an attempt that's known to have lost its lease; 0 for none
-- reply {"forgotten" | "running", now}
--       | {"other", now}: the latest attempt isn't the specified one
--       | {"newer", now}: the record uses a newer format
--
-- Atomic because an attempt could start between the check and the write.
--@acknowledged forgotten
local Clock = require('locks.server-clock')
local Recent = require('locks.recent-attempts')
local Task = require('runs.task-record')

local call_id = ARGV[1]
local meant_fence = tonumber(ARGV[2])
local lost_fence = tonumber(ARGV[3])

local now = Clock.now()
local task = Task.read(KEYS[1])
if not task then return { 'newer', now } end
local forgotten_by = task.forgotten_by or Recent.EMPTY
-- If this call already cleared the key, the request is a retry. It must not clear a result stored since.
if Recent.has(forgotten_by, call_id) then return { 'forgotten', now } end
local may_hold_lease = now < (task.deadline or 0) and task.fence ~= lost_fence
if task.state == 'running' and may_hold_lease then return { 'running', now } end
if task.state and task.state ~= 'idle' then
  if meant_fence > 0 and task.fence ~= meant_fence then return { 'other', now } end
  -- Keep the record and increment its round, so delayed requests from the cleared attempt are stale.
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
