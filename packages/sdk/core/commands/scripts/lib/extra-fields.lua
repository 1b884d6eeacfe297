-- The text of a record may end with extra fields, each after a tab. A version keeps those that it does not
-- know. This version knows one, which says when each holder in the record was last renewed:
--
--   <tab>renewed fence:time fence:time ...
local Form = require('locks.form')

local ExtraFields = {}

local RENEWED = '\trenewed([^\t]*)'

function ExtraFields.decode(record, text)
  record.unknown_fields = string.gsub(text, RENEWED, '')
  local renewals = string.match(text, RENEWED) or ''
  for fence, time in string.gmatch(renewals, ' (%d+):(%d+)') do
    for _, holder in ipairs(record.holders) do
      if holder.fence == tonumber(fence) then holder.renewed_at = tonumber(time) end
    end
  end
end

function ExtraFields.encode(record)
  local renewals = ''
  for _, holder in ipairs(record.holders) do
    if holder.renewed_at then
      renewals = renewals .. ' ' .. Form.digits(holder.fence) .. ':' .. Form.digits(holder.renewed_at)
    end
  end
  if renewals == '' then return record.unknown_fields end
  return record.unknown_fields .. '\trenewed' .. renewals
end

return ExtraFields
