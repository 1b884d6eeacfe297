-- Numbers and times as the scripts of jobs use them. Times are the server's, in milliseconds.

-- Returns a number as text. Lua's own conversion would write a large one with an exponent.
local function whole(number)
  return string.format('%.0f', number)
end

local function server_time()
  local time = redis.call('TIME')
  return time[1] * 1000 + math.floor(time[2] / 1000)
end
