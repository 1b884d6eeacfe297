-- Calls with the same attempt ID share one lease, which keeps the first call's owner. Once a call with
-- another owner has received the lease, it's adopted, and the first call's cancel must not end it.
--
-- The record lists adopted leases even if they're in the overflow, whose entries have no room for new fields.
local Adopted = {}

function Adopted.has(record, attempt)
  return string.find(record.adopted .. ' ', ' ' .. attempt .. ' ', 1, true)
end

function Adopted.add(record, attempt)
  if not Adopted.has(record, attempt) then record.adopted = record.adopted .. ' ' .. attempt end
end

-- Drops ended leases. Call before Overflow.forget_hidden, because this relies on `hidden`.
function Adopted.prune(record)
  local attempts = { '' }
  for attempt in string.gmatch(record.adopted, '%S+') do
    local is_held = record.overflow_weight > 0 and not record.hidden[attempt]
    for _, holder in ipairs(record.holders) do
      if holder.attempt == attempt then is_held = true end
    end
    if is_held then table.insert(attempts, attempt) end
  end
  record.adopted = table.concat(attempts, ' ')
end

return Adopted
