-- Reads the replies of `redis.pcall`. Upstash has a Lua engine of its own, and does not document the form
-- of an error there. So ask whether a command has succeeded: a reply without `err` may still be a failure.

local Reply = {}

function Reply.is_ok(reply)
  return reply == 'OK' or (type(reply) == 'table' and reply.ok == 'OK')
end

-- Whether the reply of a command that has failed is known to have this error code.
function Reply.has_code(reply, code)
  local text = type(reply) == 'table' and reply.err or reply
  return type(text) == 'string' and string.find(text, code, 1, true) ~= nil
end

return Reply
