-- The text of a record may end with extra fields, each after a tab. A version keeps those that it does not
-- know. This version knows these, and leaves them out when they are empty:
--
--   <tab>renewed fence:time fence:time ...   when each holder in the record was last renewed
--   <tab>cancelled_waiters time:attempt,...  attempts that are cancelled until that time (attempts.lua)
local Form = require('locks.form')
local Recent = require('locks.recent')

local ExtraFields = {}

-- The fields that the record has as text, under the same name.
local TEXT_FIELDS = { 'cancelled_waiters' }

-- Returns the field's value or nil, and the text without the field.
local function take(text, name)
  if text == '' then return nil, text end
  local before, value, after = string.match(text, '^(.-)\t' .. name .. ' ([^\t]*)(.*)$')
  if not value then return nil, text end
  return value, before .. after
end

function ExtraFields.decode(record, text)
  local renewals, rest = take(text, 'renewed')
  for fence, time in string.gmatch(renewals or '', '(%d+):(%d+)') do
    for _, holder in ipairs(record.holders) do
      if holder.fence == tonumber(fence) then holder.renewed_at = tonumber(time) end
    end
  end
  for _, name in ipairs(TEXT_FIELDS) do
    local value
    value, rest = take(rest, name)
    record[name] = value or Recent.EMPTY
  end
  record.unknown_fields = rest
end

function ExtraFields.encode(record)
  local text = record.unknown_fields
  for _, name in ipairs(TEXT_FIELDS) do
    if record[name] ~= Recent.EMPTY then text = text .. '\t' .. name .. ' ' .. record[name] end
  end
  local renewals = ''
  for _, holder in ipairs(record.holders) do
    if holder.renewed_at then
      renewals = renewals .. ' ' .. Form.digits(holder.fence) .. ':' .. Form.digits(holder.renewed_at)
    end
  end
  if renewals == '' then return text end
  return text .. '\trenewed' .. renewals
end

return ExtraFields
