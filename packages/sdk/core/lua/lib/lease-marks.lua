-- Marks tell a cancel who may have received a lease. There are three kinds:
--
--   +attempt               The lease is adopted: a call with the same attempt ID but another owner has
--                          received it. The lease keeps the first call's owner, whose cancel must not end it.
--                          An extended vote also counts as adopted, because any such call may rely on it.
--                          So does a converted lease, which lets ../extend.lua accept its earlier tokens.
--   +=+attempt             Only in a95ae31f's format, on a multi-lock lease. It contains the mark above, but
--                          the lease isn't adopted, so a withdrawal must still end it.
--   +=fence:expiry:nonce   The lease is that waiter's unconfirmed reservation. The mark no longer applies
--                          once the lease's expiry has changed.
--
-- All marks are stored as one entry in front of `broken`. Decoding removes the entry, so it evicts nothing
-- from the list.
local Form = require('locks.delimited')

local Marks = {}

local function find(record, mark)
  return string.find(record.marks .. '+', '+' .. mark .. '+', 1, true)
end

function Marks.is_adopted(record, attempt)
  return find(record, attempt) and not find(record, '=+' .. attempt)
end

function Marks.adopt(record, attempt)
  local at = find(record, '=+' .. attempt)
  if at then record.marks = string.sub(record.marks, 1, at - 1) .. string.sub(record.marks, at + 2) end
  if not find(record, attempt) then record.marks = record.marks .. '+' .. attempt end
end

local function reservation_prefix(holder)
  return '=' .. Form.digits(holder.fence) .. ':' .. Form.digits(holder.expires_at) .. ':'
end

-- Updates the marks to match the holders. Call before Overflow.forget_hidden, since it reads `hidden`.
function Marks.update(record)
  local marks, is_in_record = { '' }, {}
  for _, holder in ipairs(record.holders) do
    is_in_record[holder.attempt] = true
    if holder.reserved_for then table.insert(marks, reservation_prefix(holder) .. holder.reserved_for) end
  end
  for mark, attempt in string.gmatch(record.marks, '%+(=?%+?)([^+=]+)') do
    local is_in_overflow = record.overflow_weight > 0 and not record.hidden[attempt]
    local is_held = is_in_record[attempt] or is_in_overflow
    -- Reservations ("=") were rebuilt above.
    if is_held and mark ~= '=' then table.insert(marks, mark .. attempt) end
  end
  record.marks = table.concat(marks, '+')
end

function Marks.decode(record)
  record.marks = ''
  if not string.find(record.broken, '+', 1, true) then return end
  -- In a record last saved by a build before 09f9eefe, other entries may come first.
  local before, marks, after = string.match(record.broken, '^([^+]*)([^,]*),?(.*)$')
  record.marks, record.broken = marks, before .. after
  for _, holder in ipairs(record.holders) do
    holder.reserved_for = string.match(marks, reservation_prefix(holder) .. '([^+]+)')
  end
end

function Marks.encode(record, stored)
  if record.marks ~= '' then stored.broken = record.marks .. ',' .. record.broken end
end

return Marks
