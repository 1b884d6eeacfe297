-- Deletes a job's record and its history. The records of its occurrences stay, so that none runs twice.
--
-- KEYS  1 the job  2 the order of its runs  3 its runs
-- reply {"removed"} | {"unknown"}: there is no such job
--       | {"newer"}: the job's record has a later version's format
--
-- One step, since a later version could write the record between two.
local Job = require('jobs.job')

local job = Job.read(KEYS[1], KEYS[2], KEYS[3])
if not job then return { 'newer' } end
if redis.call('DEL', job.key, job.order_key, job.runs_key) == 0 then return { 'unknown' } end
return { 'removed' }
