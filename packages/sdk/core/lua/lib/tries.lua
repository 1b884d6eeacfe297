-- In a quorum, an attempt tries several times to get a majority. Each try has its own owner, so that
-- withdrawing the vote of a failed try cannot remove the vote of the next one (quorum/options.ts):
--
--   "<owner of the attempt>.<client><counter>"
local Attempts = require('locks.attempts')

local Tries = {}

local COUNTER_LENGTH = 4

local function without_counter(owner)
  return string.sub(owner, 1, #owner - COUNTER_LENGTH)
end

-- Whether both are tries of one client. Then the greater owner is the later try.
function Tries.are_of_one_client(owner, other_owner)
  return without_counter(owner) == without_counter(other_owner)
end

function Tries.belongs_to(owner, attempt_owner)
  return string.sub(owner, 1, #attempt_owner + 1) == attempt_owner .. '.'
end

-- Another client of the same attempt now counts on this try's vote, so the try alone cannot withdraw it.
-- The mark is stored like a cancelled attempt; no attempt begins with "+". The client that sets it does not
-- know the owner beforehand, and so cannot name its key.
function Tries.mark_as_shared(lock, owner)
  Attempts.cancel_other(lock, '+' .. owner)
end

function Tries.is_shared(lock, owner)
  return Attempts.is_cancelled(lock, '+' .. owner)
end

return Tries
