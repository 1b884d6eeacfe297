-- Runs the writes of a transaction and releases its lease, only if that is still held for all names. The
-- writes are begun at most once. They end at the first that fails, and nothing is rolled back.
--
-- KEYS   five keys for each name (lib/lock.lua), the keys of the writes, and the receipt (lib/write-once.lua)
-- ARGV   1 attempt
--        2 owner
--        3 fence, the same for all names
--        4 the number of names
--        then the writes (lib/batch.lua)
-- reply  {1 if the lease was held or else 0, status, result}
--        status: one of lib/write-once.lua, or "failed-<the number of the write>"
--        result: that of the writes (lib/batch.lua), or {} if this execution has not run them
--        {"newer", index}
--
-- One step, because a lease could end between the checks and the writes.
--@acknowledged written
local Batch = require('locks.batch')
local Lock = require('locks.lock')
local Notifications = require('locks.notifications')
local WriteOnce = require('locks.write-once')

local lease = { attempt = ARGV[1], owner = ARGV[2], fence = tonumber(ARGV[3]) }
local name_count = tonumber(ARGV[4])
local writes = Batch.decode(5 * name_count + 1, 5)
local result = {}

local function write(begin, was_stopped)
  -- No key shows whether an HINCRBY has run, so a repetition can neither continue nor begin again.
  if was_stopped then return 'uncertain' end
  begin()
  result = Batch.run(writes)
  if result[1] == 'failed' then return 'failed-' .. result[2] end
  return 'written'
end

WriteOnce.read()
local status = name_count == 1 and WriteOnce.run_fast(lease, write)
if status then return { 1, status, result } end

local reply = WriteOnce.run(name_count, lease, write)
if Lock.is_newer(reply) then return reply end
table.insert(reply, result)
return Notifications.mark_if_muted(reply)
