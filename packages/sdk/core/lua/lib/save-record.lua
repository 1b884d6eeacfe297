-- Writes the record if it changed. This SET is the script's commit point.
local Form = require('locks.delimited')
local Marks = require('locks.lease-marks')
local Ttl = require('locks.ttl')
local Overflow = require('locks.holder-overflow')
local Record = require('locks.lock-record')

local Save = {}

local function set_record(lock, ...)
  local text = Record.encode(lock.record)
  if text ~= lock.saved_text then redis.call('SET', lock.keys.record, text, ...) end
  lock.saved_text = text
end

function Save.record(lock)
  Marks.update(lock.record)
  Overflow.forget_hidden(lock)
  Overflow.make_room(lock)
  local ttl_ms = Ttl.renew(lock)
  set_record(lock, 'PX', Form.digits(ttl_ms))
  Overflow.clean_up(lock)
end

-- For changes that only remove a holder. They never need a longer TTL, so this skips reading the clock.
function Save.keeping_ttl(lock)
  Marks.update(lock.record)
  Overflow.forget_hidden(lock)
  set_record(lock, 'KEEPTTL')
  Overflow.clean_up(lock)
end

return Save
