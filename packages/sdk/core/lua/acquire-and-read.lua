-- Like acquire.lua. With the grant it reads a string, which write-and-release.lua then changes.
--
-- KEYS   the five keys of the name (lib/lock.lua), the key to read, and the attempt's cancellation key
-- ARGV   as for acquire.lua
-- reply  {the reply of acquire.lua, what was read}
--        what was read: {"found", value, digest} | {"missing"} | {"other-type"} | {} without a grant
--        {"kind", kind, capacity, 1} | {"newer", 1}
--
-- One step, to save a round trip.
--@acknowledged grantedWithWork
local Acquire = require('locks.acquire')
local FastPath = require('locks.fast-path')
local Notifications = require('locks.notifications')
local Value = require('locks.value')

local key = KEYS[6]

local granted = FastPath.acquire(unpack(ARGV))
if granted then return { granted, Value.read(key) } end

local reply, refusal = Acquire.run(unpack(ARGV))
if refusal then return refusal end
local found = {}
if reply[1] == 'granted' then found = Value.read(key) end
return Notifications.mark_if_muted({ reply, found })
