-- Deletes a job's record and history. Occurrence records are kept so that none runs twice.
--
-- KEYS  1 job  2 run order  3 runs
-- reply {"removed"} | {"unknown"}: no such job
--       | {"newer"}: the job record uses a newer format
--
-- Atomic because a newer version could write the record between the check and the delete.
local Job = require('jobs.job-record')

local job = Job.read(KEYS[1], KEYS[2], KEYS[3])
if not job then return { 'newer' } end
if redis.call('DEL', job.key, job.order_key, job.runs_key) == 0 then return { 'unknown' } end
return { 'removed' }
