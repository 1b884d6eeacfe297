-- Interprets `redis.pcall` replies. Upstash has its own Lua engine with an undocumented error format, so
-- always test for success: a reply without `err` may still be a failure.

local Reply = {}

function Reply.is_ok(reply)
  return reply == 'OK' or (type(reply) == 'table' and reply.ok == 'OK')
end

-- Whether a failed command's reply is known to contain this error code.
function Reply.has_code(reply, code)
  local text = type(reply) == 'table' and reply.err or reply
  return type(text) == 'string' and string.find(text, code, 1, true) ~= nil
end

return Reply
