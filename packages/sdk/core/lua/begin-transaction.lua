-- Like acquire.lua. With the grant it runs the reads of a transaction, which commit-transaction.lua ends.
--
-- KEYS   the five keys of the name (lib/lock.lua), the keys of the reads, and the attempt's cancellation key
-- ARGV   1 to 5 as for acquire.lua, then the reads (lib/batch.lua)
-- reply  {the reply of acquire.lua, the result of the reads (lib/batch.lua) or {} without a grant}
--        {"kind", kind, capacity, 1} | {"newer", 1}
--
-- One step, to save a round trip.
--@acknowledged grantedWithWork
local AcquireWith = require('locks.acquire-with')
local Batch = require('locks.batch')

local reads = Batch.decode(6, 6)

local function read()
  return Batch.read(reads)
end

local reply = AcquireWith.fast(read)
if reply then return reply end
return AcquireWith.general(read)
