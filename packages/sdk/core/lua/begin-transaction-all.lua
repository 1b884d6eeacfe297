-- Like acquire-all.lua, but on success also runs a transaction's reads. commit-transaction.lua finishes the
-- transaction.
--
-- KEYS   five keys per lock (lib/lock.lua), the keys to read, and the attempt's cancellation keys
-- ARGV   1 queue entry (lib/waiter.lua), the same for all locks
--        2 number of locks
--        then the reads (lib/batch.lua)
-- reply  {acquire-all.lua's reply, read results (lib/batch.lua) or {} if not acquired}
--
-- Combined into one script to save a round trip.
--@acknowledged grantedWithWork
local AcquireAll = require('locks.acquire-all')
local Batch = require('locks.batch')

local entry, name_count = ARGV[1], tonumber(ARGV[2])
local reads = Batch.decode(5 * name_count + 1, 3)

local reply = AcquireAll.run(name_count, entry)
local result = {}
if reply[1] == 'granted' then result = Batch.read(reads) end
return { reply, result }
