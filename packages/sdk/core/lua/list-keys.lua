-- Lists a page of keys, for stores that can only run scripts.
--
-- KEYS   1 unused, because some servers reject a script without keys
-- ARGV   1 cursor
--        2 pattern
--        3 how many keys to scan
-- reply  {next cursor, key, ...}
--@plain
local cursor, pattern, count = ARGV[1], ARGV[2], ARGV[3]

local next_cursor, keys = unpack(redis.call('SCAN', cursor, 'MATCH', pattern, 'COUNT', count))
table.insert(keys, 1, next_cursor)
return keys
