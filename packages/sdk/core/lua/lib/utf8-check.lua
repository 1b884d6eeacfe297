-- Lets a client detect that a string was altered in transit (commands/utf8-check.ts).
--
-- Clients decode replies as UTF-8 and replace invalid bytes with U+FFFD, so they count more of those
-- characters than the server did. Some also drop a byte-order mark, which changes the length. Validating
-- every byte here would be too slow for large values.
local Utf8Check = {}

local REPLACEMENT = '\239\191\189'

-- Returns the byte count and U+FFFD count across all strings in a reply.
function Utf8Check.measure(reply)
  local bytes, replacements = 0, 0
  if type(reply) == 'string' then
    bytes = #reply
    local at = string.find(reply, REPLACEMENT, 1, true)
    while at do
      replacements = replacements + 1
      at = string.find(reply, REPLACEMENT, at + #REPLACEMENT, true)
    end
  elseif type(reply) == 'table' then
    for _, item in ipairs(reply) do
      local item_bytes, item_replacements = Utf8Check.measure(item)
      bytes, replacements = bytes + item_bytes, replacements + item_replacements
    end
  end
  return bytes, replacements
end

return Utf8Check
