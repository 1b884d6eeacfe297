-- Ends a lease for its owner, and passes the lock on.
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Recent = require('locks.recent')
local Save = require('locks.save')

local Release = {}

-- Whether a lease that is no longer held ended by a release. The record lists only the latest releases. An
-- older lease counts as released if this record granted its token, and does not list it as broken. That list
-- is short too, so the answer is wrong for a lease that has dropped out of it (docs/guarantees.md).
function Release.was_released(record, lease)
  if Recent.has(record.released, lease.attempt) then return true end
  if record.oldest_fence == 0 then return false end
  local was_granted_here = record.oldest_fence <= lease.fence and lease.fence <= record.fence
  return was_granted_here and not Recent.has(record.broken, lease.attempt)
end

-- `lease`: { attempt, owner, fence }. Commits the lock. Returns whether the lease was released, now or by
-- an earlier execution. An expired lease that no script has noticed yet is released like any other.
function Release.run(lock, lease)
  local holder = Holders.find(lock, lease.attempt)
  local is_held = holder ~= nil and holder.owner == lease.owner
  local is_repetition = holder == nil and Release.was_released(lock.record, lease)
  if is_held then Holders.release(lock, holder) end

  if lock.record.first then
    -- Somebody waits, so hand the lock over. A repeated request does this too, in case its first execution
    -- left waiters unserved (limits.lua).
    Handover.catch_up(lock)
    Commit.run(lock)
  elseif is_held then
    -- Nobody waits, so there is nothing to hand over.
    Save.keeping_ttl(lock)
  end
  return is_held or is_repetition
end

return Release
