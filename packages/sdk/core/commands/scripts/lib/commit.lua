-- The last step of a script that may change a lock. (A release without waiters only saves.) A script can be
-- stopped after any command, and nothing is rolled back. So the order matters:
--
--   before the SET of the record   only writes that do no harm if the SET never comes
--   the SET                        the whole change takes effect
--   after the SET                  only work that may be left out: deleting entries that no longer count
--                                  (a later script or their TTL does it), and notifying waiters (they poll)
--
-- So a stopped script has changed the holders either wholly or not at all, and the client repeats its
-- request. A waiter may have joined the queue or been skipped without the SET, which its next poll repairs.
-- The entry of a waiter that has left stays until the request is repeated. If it reaches the front before,
-- handover.lua drops it, since its attempt has ended.
-- join.lua saves once more in the middle when a skipped waiter returns; both saved states are valid.
local Notifications = require('locks.notifications')
local Queue = require('locks.queue')
local Save = require('locks.save')
local Watchers = require('locks.watchers')

local Commit = {}

function Commit.run(lock)
  Save.record(lock)
  Queue.clean_up(lock)
  Notifications.publish_postponed(lock)
  Watchers.notify(lock)
end

return Commit
