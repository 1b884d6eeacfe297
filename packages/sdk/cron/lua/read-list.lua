-- Returns names from the job list, in order.
--
-- KEYS  see update-list.lua
-- ARGV  1 name prefix
--       2 offset
--       3 count, or -1 for all
-- reply {scan cursor for unlisted jobs ("0": complete, "": not started), name, ...}
local Listing = require('jobs.job-list')

local names_key, scan_key = KEYS[1], KEYS[2]
local prefix, offset, count = ARGV[1], ARGV[2], ARGV[3]

-- Byte 255 never occurs in UTF-8, so this range contains exactly the members with the prefix.
local from = '[' .. Listing.encode(prefix)
local to = '(' .. Listing.encode(prefix) .. '\255'
local members = redis.call('ZRANGE', names_key, from, to, 'BYLEX', 'LIMIT', offset, count)

local reply = { redis.call('GET', scan_key) or '' }
for _, member in ipairs(members) do
  table.insert(reply, Listing.decode(member))
end
return reply
