-- Releases an attempt's leases and hands the locks over to their waiters. Implemented in lib/release.lua.
--
-- KEYS   five keys per lock (lib/lock.lua)
-- ARGV   1 attempt
--        2 owner
--        then each lock's fence
-- reply  for each lock 1: released, now or by an earlier execution | 0: not held by this owner
--        {"newer", index}: the script stopped at this lock and released only the earlier ones
--
-- Atomic because the owner check, the removal, and the next grant must see the same holder.
local FastPath = require('locks.uncontended-mutex-path')
local Limits = require('locks.script-work-limits')
local Lock = require('locks.lock')
local Notifications = require('locks.waiter-notifications')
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
  local lock, rejection = Lock.read(Lock.keys(i))
  if Lock.is_newer(rejection) then return rejection end
  if lock and Release.run(lock, lease) then
    reply[i] = 1
  else
    reply[i] = 0
  end
end
return Notifications.mark_if_muted(reply)
