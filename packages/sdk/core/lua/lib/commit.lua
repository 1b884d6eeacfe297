-- The last step of a script that may change a lock. (A release without waiters only saves.) A script can be
-- stopped after any command, and nothing is rolled back. So the order matters:
--
--   before the SET of the record   only writes that are ignored without the SET, or repaired (see below)
--   the SET                        the whole change takes effect
--   after the SET                  only work that may be left out: deleting entries that no longer count
--                                  (a later script or their TTL does it), and notifying waiters (see
--                                  notifications.lua for what a lost message costs)
--
-- So a stopped script has changed the holders of each name either wholly or not at all, and the client
-- repeats its request. The queue can be half changed:
--
--   * A stop before the SET can leave a waiter joined or skipped. Its next poll repairs that.
--   * It can also leave an attempt cancelled that still waits or holds. The repeated request removes it.
--   * A stop after the SET can leave the entry of a waiter that has left. The repeated request deletes it.
--     If the entry reaches the front first, it is dropped, or costs one unconfirmed reservation.
--
-- When a skipped waiter returns to the front, join.lua saves once more in the middle. Both states are valid.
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
