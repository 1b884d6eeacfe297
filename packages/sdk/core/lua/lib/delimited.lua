-- Parses and serializes delimited strings. A form describes the format:
--
--   { separator = ' ', fields = { { name, tonumber or tostring }, ... } }
--
-- Only the last field may contain the separator. When a call references its form by name, the build replaces
-- it with equivalent unrolled code (scripts/lua/generate-string-codecs.ts).
local Form = {}

-- Formats a number at full precision. Lua's own conversion keeps only 14 digits, and a fencing token has 16.
function Form.digits(number)
  -- Half of a record's numbers are 0, and formatting is slow.
  if number == 0 then return '0' end
  return string.format('%.17g', number)
end

function Form.flag(is_true)
  if is_true then return 1 end
  return 0
end

-- Returns the fields by name, or nil if `text` doesn't match the form.
function Form.decode(form, text)
  local values, from = {}, 1
  for i, field in ipairs(form.fields) do
    local name, convert = field[1], field[2]
    local separator_at = i == #form.fields and #text + 1 or string.find(text, form.separator, from, true)
    if not separator_at then return nil end
    values[name] = convert(string.sub(text, from, separator_at - 1))
    if not values[name] then return nil end
    from = separator_at + 1
  end
  return values
end

function Form.encode(form, values)
  local texts = {}
  for i, field in ipairs(form.fields) do
    local name, convert = field[1], field[2]
    texts[i] = convert == tonumber and Form.digits(values[name]) or values[name]
  end
  return table.concat(texts, form.separator)
end

return Form
