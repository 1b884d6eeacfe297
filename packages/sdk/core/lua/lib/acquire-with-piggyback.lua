-- Acquires the first lock in KEYS and does extra work, such as a read, in the same script. ARGV 1 to 5 match
-- ../acquire.lua. The reply is {acquire.lua's reply, the work's result}, or a rejection.
--
-- Call `fast`, then `general` in a separate statement. The linker defines each module just before the first
-- statement that needs it, so a combined function would make the fast path pay for every module.
local Acquire = require('locks.acquire')
local FastPath = require('locks.uncontended-mutex-path')
local Notifications = require('locks.waiter-notifications')

local AcquireWith = {}

-- On success, calls `on_grant` with the fencing token and returns the reply. Returns nil if the fast path
-- doesn't apply.
function AcquireWith.fast(on_grant)
  local granted = FastPath.acquire(unpack(ARGV, 1, 5))
  return granted and { granted, on_grant(granted[2]) }
end

-- Like AcquireWith.fast, for the general path. If the lock isn't acquired, the work's result comes from
-- `on_busy`, or is {} if that's omitted.
function AcquireWith.general(on_grant, on_busy)
  local reply, rejection = Acquire.run(unpack(ARGV, 1, 5))
  if rejection then return rejection end
  if reply[1] == 'granted' then return Notifications.mark_if_muted({ reply, on_grant(reply[2]) }) end
  return Notifications.mark_if_muted({ reply, on_busy and on_busy() or {} })
end

return AcquireWith
