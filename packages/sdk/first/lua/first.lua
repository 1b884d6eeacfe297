-- Assigns a key to the first caller for a period that later calls don't extend.
--
-- KEYS   1 the key
-- ARGV   1 the call ID
--        2 the TTL in milliseconds
-- reply  1 if the key belongs to this call | 0 if it belongs to another one
--
-- Must be atomic, because the key could expire between the two commands.
--@acknowledged wasFirst
local call_id, for_ms = ARGV[1], ARGV[2]

if redis.call('SET', KEYS[1], call_id, 'NX', 'PX', for_ms) then return 1 end
-- If the key holds this call's ID, this is a retry of the first call, whose reply was lost. Return 1 again,
-- or nobody would do the work.
return redis.call('GET', KEYS[1]) == call_id and 1 or 0
