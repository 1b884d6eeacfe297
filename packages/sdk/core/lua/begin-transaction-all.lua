-- Like acquire-all.lua. With the grant it runs the reads of a transaction, which commit-transaction.lua ends.
--
-- KEYS   five keys for each name (lib/lock.lua), the keys of the reads, and the attempt's cancellation keys
-- ARGV   1 queue entry (lib/waiter.lua), the same for all names
--        2 the number of names
--        then the reads (lib/batch.lua)
-- reply  {the reply of acquire-all.lua, the result of the reads (lib/batch.lua) or {} without a grant}
--
-- One step, to save a round trip.
--@acknowledged grantedWithWork
local AcquireAll = require('locks.acquire-all')
local Batch = require('locks.batch')

local entry, name_count = ARGV[1], tonumber(ARGV[2])
local reads = Batch.decode(5 * name_count + 1, 3)

local reply = AcquireAll.run(name_count, entry)
local result = {}
if reply[1] == 'granted' then result = Batch.read(reads) end
return { reply, result }
