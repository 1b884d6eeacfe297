-- Acquires the first name in KEYS, and does more work in the same step, such as a read. ARGV 1 to 5 are those
-- of ../acquire.lua. The reply is {the reply of acquire.lua, the result of the work}, or a refusal.
--
-- A script calls `fast`, and then `general` in a statement of its own. The linker defines a module right
-- before the first statement that needs it, so one function for both would make the fast path pay for all
-- modules.
local Acquire = require('locks.acquire')
local FastPath = require('locks.fast-path')
local Notifications = require('locks.notifications')

local AcquireWith = {}

-- `on_grant` gets the fencing token. Returns nil if the fast path does not apply.
function AcquireWith.fast(on_grant)
  local granted = FastPath.acquire(unpack(ARGV, 1, 5))
  return granted and { granted, on_grant(granted[2]) }
end

-- Without a grant, the result of the work is that of `on_busy`, or {} if there is no such function.
function AcquireWith.general(on_grant, on_busy)
  local reply, refusal = Acquire.run(unpack(ARGV, 1, 5))
  if refusal then return refusal end
  if reply[1] == 'granted' then return Notifications.mark_if_muted({ reply, on_grant(reply[2]) }) end
  return Notifications.mark_if_muted({ reply, on_busy and on_busy() or {} })
end

return AcquireWith
