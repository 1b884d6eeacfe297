-- Writes the record, if it has changed. This SET is the moment at which a script's changes take effect.
local Form = require('locks.form')
local Lifetimes = require('locks.lifetimes')
local Overflow = require('locks.overflow')
local Record = require('locks.record')

local Save = {}

-- `...`: the options of SET.
local function set_record(lock, ...)
  local text = Record.encode(lock.record)
  if text ~= lock.saved_text then redis.call('SET', lock.keys.record, text, ...) end
  lock.saved_text = text
end

function Save.record(lock)
  Overflow.forget_hidden(lock)
  Overflow.make_room(lock)
  local ttl_ms = Lifetimes.renew(lock)
  set_record(lock, 'PX', Form.digits(ttl_ms))
  Overflow.clean_up(lock)
end

-- For a change that only removes a holder. That never needs a longer TTL, so the clock is not read.
function Save.keeping_ttl(lock)
  Overflow.forget_hidden(lock)
  set_record(lock, 'KEEPTTL')
  Overflow.clean_up(lock)
end

return Save
