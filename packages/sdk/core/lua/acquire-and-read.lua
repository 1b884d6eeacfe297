-- Like acquire.lua, but on success also reads a string for write-and-release.lua to update.
--
-- KEYS   the lock's five keys (lib/lock.lua), the key to read, and the attempt's cancellation key
-- ARGV   same as acquire.lua
-- reply  {acquire.lua's reply, value}
--        value: the result of Value.read (lib/value.lua), or {} if not acquired
--        {"kind", kind, capacity, 1} | {"newer", 1}
--
-- Combined into one script to save a round trip.
--@acknowledged grantedWithWork
local AcquireWith = require('locks.acquire-with-piggyback')
local Value = require('locks.value')

local function read()
  return Value.read(KEYS[6])
end

local reply = AcquireWith.fast(read)
if reply then return reply end
return AcquireWith.general(read)
