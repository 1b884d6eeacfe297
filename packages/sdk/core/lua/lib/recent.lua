-- A list of the latest attempts, as the record stores it: newest first, with commas; "-" if it is empty.
local Recent = {}

Recent.EMPTY = '-'
Recent.MAX_LENGTH = 16

-- Returns the list with the attempt in front. The oldest one makes room.
function Recent.add(list, attempt)
  if list == Recent.EMPTY then return attempt end
  local longer = attempt .. ',' .. list
  -- Cut it at the comma that follows its MAX_LENGTH-th attempt, if there is one.
  local find, comma_at = string.find, 0
  for _ = 1, Recent.MAX_LENGTH do
    comma_at = find(longer, ',', comma_at + 1, true)
    if not comma_at then return longer end
  end
  return string.sub(longer, 1, comma_at - 1)
end

function Recent.has(list, attempt)
  -- Mostly it is not there. Finding that out needs no copy of the list, which Redis would hash whole.
  if not string.find(list, attempt, 1, true) then return false end
  return string.find(',' .. list .. ',', ',' .. attempt .. ',', 1, true) ~= nil
end

return Recent
