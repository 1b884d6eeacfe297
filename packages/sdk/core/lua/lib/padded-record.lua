-- Reads a semaphore or read/write lock's record whose fields are padded. Formats from 7429ad0's to ad821b55's
-- pad two fields, so that b1fa972, which sees only the overflow's holders, grants nothing:
--
--   closed_until   raised to the end of the leases in the record
--   used           raised by their weight
--
-- The header (shared-holders.lua) has the real `closed_until`, the value shown in its place, and the weight.
local Recent = require('locks.recent-attempts')

local Padded = {}

function Padded.decode(record, stored, shared)
  record.overflow_weight = math.max(stored.used - shared.padding, 0)
  if stored.closed_until == shared.shown_closed_until then return end
  -- b1fa972 changed the field: it raised it to start a lock-delay, or lowered it to steal the lock.
  record.closed_until = stored.closed_until
  if stored.closed_until > shared.shown_closed_until then return end
  for _, holder in ipairs(record.holders) do
    record.broken = Recent.add(record.broken, holder.attempt)
  end
  record.holders = {}
end

return Padded
