-- Lists holders, for scripts that show a lock.
local Overflow = require('locks.overflow')

local Listing = {}

-- So many more entries are read, since a stopped script may have left some that no longer count.
local MAX_STALE = 24

local function expires_earlier(one, other)
  if one.expires_at ~= other.expires_at then return one.expires_at < other.expires_at end
  return one.fence < other.fence
end

-- The `count` holders whose leases end first.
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

-- Replies list their rows one after the other, in one flat list.
function Listing.append(list, row)
  for _, value in ipairs(row) do
    table.insert(list, value)
  end
end

return Listing
