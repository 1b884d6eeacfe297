-- The server's clock. It's read lazily and at most once per script, because TIME is a billed command.
local Clock = {}

local micros, ms

-- Microseconds since the epoch: the unit of fencing tokens and tickets.
function Clock.micros()
  if not micros then
    local time = redis.call('TIME')
    local seconds, microseconds = tonumber(time[1]), tonumber(time[2])
    micros = seconds * 1000000 + microseconds
  end
  return micros
end

function Clock.to_ms(microseconds)
  return math.floor(microseconds / 1000)
end

-- Milliseconds since the epoch: the unit of all other times.
function Clock.now()
  if not ms then ms = Clock.to_ms(Clock.micros()) end
  return ms
end

return Clock
