-- Changes the job list.
--
-- KEYS  1 the names  2 the progress of the scan for unlisted jobs
-- ARGV  1 "add" | "drop" | "scanned"  2 TTL in ms
--       3.. the names; for "scanned", the cursor to continue with, "0" at the end
-- reply 1
--
-- One step, so that the list always has a TTL.
--@include values, ttl, listing
local names_key, scan_key = KEYS[1], KEYS[2]
local action, ttl_ms = ARGV[1], tonumber(ARGV[2])
local words = { unpack(ARGV, 3) }

local function add_names(names)
  local scored_members = {}
  for _, name in ipairs(names) do
    table.insert(scored_members, '0')
    table.insert(scored_members, encode_job_name(name))
  end
  ensure_ttl(names_key, BLANK_SET, ttl_ms)
  redis.call('ZADD', names_key, unpack(scored_members))
end

local function drop_names(names)
  local members = {}
  for _, name in ipairs(names) do
    table.insert(members, encode_job_name(name))
  end
  redis.call('ZREM', names_key, unpack(members))
end

if action == 'add' then
  add_names(words)
elseif action == 'drop' then
  drop_names(words)
else
  redis.call('SET', scan_key, words[1], 'PX', whole(ttl_ms))
end
return 1
