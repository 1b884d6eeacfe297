-- Lets a holder write other keys with its release, so that a repeated request learns what the first one did.
--
-- A script can be stopped between the write and the release, and the keys do not show who wrote them. So the
-- record says first that this holder has begun to write. A release usually proves the write. If there was
-- none, the list of releases also gets "+<outcome>:<attempt>". That entry is the newer of the two, so it is
-- listed for as long as the release. No attempt begins with "+".
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Recent = require('locks.recent')
local Save = require('locks.save')

local WriteOnce = {}

local FAILURES = { 'conflict', 'uncertain' }

local function entry_of(failure, attempt)
  return '+' .. failure .. ':' .. attempt
end

-- Call this right before the write. A repetition then finds `holder.is_writing`.
function WriteOnce.begin(lock, holder)
  holder.is_writing = true
  Save.keeping_ttl(lock)
end

-- Releases the lease with one of FAILURES, and commits the lock.
function WriteOnce.fail(lock, holder, failure)
  Holders.release(lock, holder)
  lock.record.released = Recent.add(lock.record.released, entry_of(failure, holder.attempt))
  Handover.catch_up(lock)
  Commit.run(lock)
end

-- The failure with which the attempt was released, or nil.
function WriteOnce.find_failure(record, attempt)
  for _, failure in ipairs(FAILURES) do
    if Recent.has(record.released, entry_of(failure, attempt)) then return failure end
  end
  return nil
end

return WriteOnce
