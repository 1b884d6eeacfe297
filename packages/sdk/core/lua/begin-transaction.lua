-- Like acquire.lua. With the grant it runs the reads of a transaction, which commit-transaction.lua ends.
--
-- KEYS   the five keys of the name (lib/lock.lua), the keys of the reads, and the attempt's cancellation key
-- ARGV   1 to 5 as for acquire.lua, then the reads (lib/batch.lua)
-- reply  {the reply of acquire.lua, the result of the reads (lib/batch.lua) or {} without a grant}
--        {"kind", kind, capacity, 1} | {"newer", 1}
--
-- One step, to save a round trip.
--@acknowledged grantedWithWork
local Acquire = require('locks.acquire')
local Batch = require('locks.batch')
local FastPath = require('locks.fast-path')
local Notifications = require('locks.notifications')

local reads = Batch.decode(6, 6)

local granted = FastPath.acquire(unpack(ARGV, 1, 5))
if granted then return { granted, Batch.run(reads) } end

local reply, refusal = Acquire.run(unpack(ARGV, 1, 5))
if refusal then return refusal end
local result = {}
if reply[1] == 'granted' then result = Batch.run(reads) end
return Notifications.mark_if_muted({ reply, result })
