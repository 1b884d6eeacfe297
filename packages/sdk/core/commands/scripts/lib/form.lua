-- Reads and writes texts that consist of fields with a separator between them. A form is
--
--   { separator = ' ', fields = { { name, tonumber or tostring }, ... } }
--
-- Only the last field may contain the separator.
local Form = {}

-- A number with all its digits. Lua's own conversion keeps only 14, and a fencing token has 16.
function Form.digits(number)
  -- Half of a record's numbers are 0, and formatting is slow.
  if number == 0 then return '0' end
  return string.format('%.17g', number)
end

-- A boolean as records and replies have it: 1 or 0.
function Form.flag(is_true)
  if is_true then return 1 end
  return 0
end

-- Returns the fields by name, or nil if the text has another form.
function Form.decode(form, text)
  -- This loop is where a handover spends the most, so it looks nothing up twice.
  local find, sub, tonumber = string.find, string.sub, tonumber
  local fields, separator, count = form.fields, form.separator, #form.fields
  local values, from = {}, 1
  for i = 1, count do
    local field = fields[i]
    -- The last field takes the rest of the text.
    local separator_at = i == count and #text + 1 or find(text, separator, from, true)
    if not separator_at then return nil end
    local value = sub(text, from, separator_at - 1)
    if field[2] == tonumber then value = tonumber(value) end
    if not value then return nil end
    values[field[1]] = value
    from = separator_at + 1
  end
  return values
end

function Form.encode(form, values)
  local texts = {}
  for i, field in ipairs(form.fields) do
    local name = field[1]
    local value = values[name]
    if type(value) == 'number' then value = Form.digits(value) end
    texts[i] = value
  end
  return table.concat(texts, form.separator)
end

return Form
