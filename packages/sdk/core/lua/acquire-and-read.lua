-- Like acquire.lua. With the grant it reads a string, which write-and-release.lua then changes.
--
-- KEYS   the five keys of the name (lib/lock.lua), the key to read, and the attempt's cancellation key
-- ARGV   as for acquire.lua
-- reply  {the reply of acquire.lua, what was read}
--        what was read: the result of Value.read (lib/value.lua), or {} without a grant
--        {"kind", kind, capacity, 1} | {"newer", 1}
--
-- One step, to save a round trip.
--@acknowledged grantedWithWork
local AcquireWith = require('locks.acquire-with')
local Value = require('locks.value')

local function read()
  return Value.read(KEYS[6])
end

local reply = AcquireWith.fast(read)
if reply then return reply end
return AcquireWith.general(read)
