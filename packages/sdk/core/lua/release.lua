-- Ends the leases of one attempt, and passes the locks on to their waiters. lib/release.lua has the steps.
--
-- KEYS   five keys for each name (lib/lock.lua)
-- ARGV   1 attempt
--        2 owner
--        then the fence of each name
-- reply  for each name 1: released, now or by an earlier execution | 0: not held by this owner
--        {"newer", index}: the script has ended at this name, and released only those before it
--
-- One step, because the owner check, the removal and the next grant must see the same holder.
local FastPath = require('locks.fast-path')
local Limits = require('locks.limits')
local Lock = require('locks.lock')
local Notifications = require('locks.notifications')
local Release = require('locks.release')

local attempt, owner = ARGV[1], ARGV[2]
local fences = { unpack(ARGV, 3) }

local mutex = #fences == 1 and FastPath.find_own({ attempt = attempt, owner = owner })
if mutex then
  FastPath.release(mutex)
  return { 1 }
end

Limits.divide(Lock.count())
local reply = {}
for i = 1, Lock.count() do
  local lease = { attempt = attempt, owner = owner, fence = tonumber(fences[i]) }
  local lock, refusal = Lock.read(Lock.keys(i))
  if Lock.is_newer(refusal) then return refusal end
  if lock and Release.run(lock, lease) then
    reply[i] = 1
  else
    reply[i] = 0
  end
end
return Notifications.mark_if_muted(reply)
