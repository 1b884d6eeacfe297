-- Returns a lock's highest fencing token, so that force-release.lua can spare later grants. Unlike
-- inspect.lua, it serves no waiters, whose new leases would then be revoked.
--
-- KEYS   the lock's five keys (lib/lock.lua)
-- reply  the token, or 0 if there's none | {"kind", kind, capacity, 1} | {"newer", 1}
local Lock = require('locks.lock')

local lock, rejection = Lock.read(Lock.keys(1))
if not lock then return rejection end
return lock.record.fence
