-- Like acquire.lua, but on success also runs a transaction's reads. commit-transaction.lua finishes the
-- transaction.
--
-- KEYS   the lock's five keys (lib/lock.lua), the keys to read, and the attempt's cancellation key
-- ARGV   1 to 5 as in acquire.lua, then the reads (lib/batch.lua)
-- reply  {acquire.lua's reply, read results (lib/batch.lua) or {} if not acquired}
--        {"kind", kind, capacity, 1} | {"newer", 1}
--
-- Combined into one script to save a round trip.
--@acknowledged grantedWithWork
local AcquireWith = require('locks.acquire-with-piggyback')
local Batch = require('locks.batch')

local reads = Batch.decode(6, 6)

local function read()
  return Batch.read(reads)
end

local reply = AcquireWith.fast(read)
if reply then return reply end
return AcquireWith.general(read)
