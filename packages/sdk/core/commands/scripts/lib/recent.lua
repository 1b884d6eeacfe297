-- A list of the latest attempts, as the record stores it: newest first, with commas; "-" if it is empty.
local Recent = { EMPTY = '-', MAX_LENGTH = 16 }

-- Returns the list with the attempt in front. The oldest one makes room.
function Recent.add(list, attempt)
  if list == Recent.EMPTY then return attempt end
  local stop = 0
  for _ = 2, Recent.MAX_LENGTH do
    stop = string.find(list, ',', stop + 1, true)
    if not stop then return attempt .. ',' .. list end
  end
  return attempt .. ',' .. string.sub(list, 1, stop - 1)
end

function Recent.has(list, attempt)
  return string.find(',' .. list .. ',', ',' .. attempt .. ',', 1, true) ~= nil
end

return Recent
