-- A comma-separated list of recent attempts as stored in the record: newest first, or "-" if empty.
local Recent = {}

Recent.EMPTY = '-'
Recent.MAX_LENGTH = 16

function Recent.add(list, attempt)
  if list == Recent.EMPTY then return attempt end
  local longer = attempt .. ',' .. list
  local find, comma_at = string.find, 0
  for _ = 1, Recent.MAX_LENGTH do
    comma_at = find(longer, ',', comma_at + 1, true)
    if not comma_at then return longer end
  end
  return string.sub(longer, 1, comma_at - 1)
end

-- Whether older entries may have been dropped.
function Recent.is_full(list)
  local _, comma_count = string.gsub(list, ',', '')
  return comma_count + 1 >= Recent.MAX_LENGTH
end

function Recent.has(list, attempt)
  -- The attempt is usually absent, so rule that out first. The exact match below builds a copy of the list,
  -- and Redis's Lua hashes every new string in full.
  if not string.find(list, attempt, 1, true) then return false end
  return string.find(',' .. list .. ',', ',' .. attempt .. ',', 1, true) ~= nil
end

return Recent
