-- Gives a key to the first call that asks for it, for a time that later calls do not prolong.
--
-- KEYS   1 the key
-- ARGV   1 the id of the call  2 for how many milliseconds
-- reply  1 if the key belongs to this call | 0 if it belongs to another one
--
-- One step, since the key could expire between the two commands.
--@acknowledged wasFirst
local call_id, for_ms = ARGV[1], ARGV[2]

if redis.call('SET', KEYS[1], call_id, 'NX', 'PX', for_ms) then return 1 end
-- The reply to the first call may have been lost. If its repetition were told 0, nobody would do the work.
return redis.call('GET', KEYS[1]) == call_id and 1 or 0
