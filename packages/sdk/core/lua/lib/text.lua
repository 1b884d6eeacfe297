-- Lets a client notice that a string has not reached it unchanged (commands/intact.ts).
--
-- Every client decodes replies as UTF-8, and puts U+FFFD in place of other bytes. So it then counts more of
-- these than the server. Some also drop a byte-order mark, which shows in the length. Checking each byte here
-- instead would take too long for a large value.
local Text = {}

local REPLACEMENT = '\239\191\189'

-- Returns the number of bytes and of U+FFFD in all strings of a reply.
function Text.measure(reply)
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
      local item_bytes, item_replacements = Text.measure(item)
      bytes, replacements = bytes + item_bytes, replacements + item_replacements
    end
  end
  return bytes, replacements
end

return Text
