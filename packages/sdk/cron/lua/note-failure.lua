-- Notes that a run of a job has failed, so that the lock service finds failures without reading every job.
--
-- KEYS  1 the latest failures: a line for each, newest first. It is a string, so one MGET reads those of
--       many namespaces.
-- ARGV  1 the line, which identifies the run  2 TTL in ms  3 the number of bytes to keep
-- reply 1
--
-- One step, so that two failures at once both stay.
local failures_key = KEYS[1]
local line, ttl_ms, max_bytes = ARGV[1] .. '\n', ARGV[2], tonumber(ARGV[3])

local earlier = redis.call('GET', failures_key) or ''
if string.find(earlier, line, 1, true) then return 1 end

local newest_bytes = string.sub(earlier, 1, max_bytes)
-- Up to the last line end, since the cut may be in the middle of a line.
local whole_lines = string.match(newest_bytes, '^.*\n') or ''
redis.call('SET', failures_key, line .. whole_lines, 'PX', ttl_ms)
return 1
