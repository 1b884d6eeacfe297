-- Logs a failed run so the lock service can find failures without reading every job.
--
-- KEYS  1 recent failures, one per line, newest first. Stored as a string so one MGET can read
--       many namespaces.
-- ARGV  1 the line identifying the run
--       2 TTL in ms
--       3 bytes to keep
-- reply 1
--
-- Atomic so that concurrent failures don't overwrite each other.
local failures_key = KEYS[1]
local line, ttl_ms, max_bytes = ARGV[1] .. '\n', ARGV[2], tonumber(ARGV[3])

local earlier = redis.call('GET', failures_key) or ''
if string.find(earlier, line, 1, true) then return 1 end

local newest_bytes = string.sub(earlier, 1, max_bytes)
local whole_lines = string.match(newest_bytes, '^.*\n') or ''
redis.call('SET', failures_key, line .. whole_lines, 'PX', ttl_ms)
return 1
