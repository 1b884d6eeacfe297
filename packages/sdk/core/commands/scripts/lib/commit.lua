-- The last step of every script that may change a lock. A script can be stopped after any command, and
-- nothing is rolled back. So the order matters:
--
--   before the SET of the record   only writes that do no harm if the SET never comes
--   the SET                        the whole change takes effect
--   after the SET                  only work that may be left out: deleting entries that no longer count
--                                  (a later script or their TTL does it), and notifying waiters (they poll)
--
-- So a stopped script has changed the lock either wholly or not at all, and the client repeats its request.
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
