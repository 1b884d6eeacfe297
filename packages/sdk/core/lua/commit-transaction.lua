-- Runs a transaction's writes and releases its lease, only if the lease is still held on every lock. The
-- writes start at most once and stop at the first failure, with no rollback.
--
-- KEYS   five keys per lock (lib/lock.lua), the keys to write, and the receipt (lib/write-once.lua)
-- ARGV   1 attempt
--        2 owner
--        3 fence, the same for all locks
--        4 number of locks
--        then the writes (lib/batch.lua)
-- reply  {1 if the lease was held or else 0, status, result}
--        status: see lib/write-once.lua, or "failed-<write number>"
--        result: the write results (lib/batch.lua), or {} if this execution didn't run them
--        {"newer", index}
--
-- Atomic because the lease could otherwise end between the checks and the writes.
--@acknowledged written
local Batch = require('locks.batch')
local Lock = require('locks.lock')
local Notifications = require('locks.waiter-notifications')
local WriteOnce = require('locks.write-once')

local lease = { attempt = ARGV[1], owner = ARGV[2], fence = tonumber(ARGV[3]) }
local name_count = tonumber(ARGV[4])
local writes = Batch.decode(5 * name_count + 1, 5)
local result = {}

local function write(begin, was_stopped)
  -- An earlier execution was interrupted after it began writing. There's no way to tell which writes ran,
  -- and repeating one such as HINCRBY isn't safe, so don't resume or restart them.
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
