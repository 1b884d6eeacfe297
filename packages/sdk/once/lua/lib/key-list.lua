-- A list of names that stand for `once` keys, such as the steps of a job's occurrence. It's only a hint for
-- reading ahead, and each key's own record decides whether it has a result.
--
-- The list is a sorted set, read from the highest score down, because the documented ACL doesn't allow
-- ZRANGE. Its placeholder has the score 0, and each name has its negated position.
local Ttl = require('runs.ttl')

local List = {}

-- The list must outlast every `List.add` that follows, which would otherwise recreate it without a TTL.
function List.keep(key, ttl_ms)
  Ttl.ensure(key, Ttl.SET, ttl_ms)
end

-- `position` is a positive integer, as text. A name keeps its first position. An error only loses the hint.
function List.add(key, name, position)
  redis.pcall('ZADD', key, 'NX', '-' .. position, name)
end

-- Returns up to `count` names, after the first `offset`.
function List.read(key, offset, count)
  return redis.call('ZREVRANGE', key, offset + 1, offset + count)
end

return List
