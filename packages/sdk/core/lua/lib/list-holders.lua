-- Lists holders for scripts that inspect locks.
local Overflow = require('locks.holder-overflow')

local Listing = {}

-- Read this many extra entries, since an interrupted script may have left stale ones.
local MAX_STALE = 24

local function expires_earlier(one, other)
  if one.expires_at ~= other.expires_at then return one.expires_at < other.expires_at end
  return one.fence < other.fence
end

function Listing.holders(lock, count)
  local holders = Overflow.read(lock, '+inf', 0, count + MAX_STALE)
  for _, holder in ipairs(lock.record.holders) do
    table.insert(holders, holder)
  end
  table.sort(holders, expires_earlier)
  while #holders > count do
    table.remove(holders)
  end
  return holders
end

-- Appends each of the row's values, because replies flatten their rows into a single list.
function Listing.append(list, row)
  for _, value in ipairs(row) do
    table.insert(list, value)
  end
end

return Listing
