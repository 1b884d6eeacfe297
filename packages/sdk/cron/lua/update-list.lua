-- Updates the job list.
--
-- KEYS  1 job names  2 progress of the scan for unlisted jobs
-- ARGV  1 "add" | "drop" | "scanned"
--       2 TTL in ms
--       3.. job names; for "scanned", the next cursor, or "0" when finished
-- reply if "add" adds a new name to a long list, some listed names to check for expiration; otherwise none
--
-- Must be atomic so that the list always has a TTL.
local Form = require('locks.delimited')
local Listing = require('jobs.job-list')
local Ttl = require('runs.ttl')

local names_key, scan_key = KEYS[1], KEYS[2]
local action, ttl_ms = ARGV[1], tonumber(ARGV[2])

-- How many listed names to check for expiration when a new one is added. Lists up to this size aren't
-- checked. In longer lists, the checks keep the share of stale names to about 1 / NAMES_TO_CHECK.
local NAMES_TO_CHECK = 16

local function add_names(names)
  local scored_members = {}
  for _, name in ipairs(names) do
    table.insert(scored_members, '0')
    table.insert(scored_members, Listing.encode(name))
  end
  Ttl.ensure(names_key, Ttl.SET, ttl_ms)
  return redis.call('ZADD', names_key, unpack(scored_members))
end

-- A job's keys expire, but its entry in the list can't. Checking several names whenever one is added keeps
-- the list's size proportional to the number of live jobs, even if nobody reads the list.
local function pick_names_to_check(new_name)
  -- Member 0 is the placeholder.
  local count = redis.call('ZCARD', names_key) - 1
  if count <= NAMES_TO_CHECK then return {} end
  -- Pick a random block of NAMES_TO_CHECK consecutive names, with equal odds for each block. The new name's
  -- hash serves as the random number.
  local random = tonumber(string.sub(redis.sha1hex(new_name), 1, 6), 16)
  local first = 1 + NAMES_TO_CHECK * (random % math.ceil(count / NAMES_TO_CHECK))
  local names = {}
  for _, member in ipairs(redis.call('ZRANGE', names_key, first, first + NAMES_TO_CHECK - 1)) do
    table.insert(names, Listing.decode(member))
  end
  return names
end

local function drop_names(names)
  local members = {}
  for _, name in ipairs(names) do
    table.insert(members, Listing.encode(name))
  end
  redis.call('ZREM', names_key, unpack(members))
end

if action == 'scanned' then
  local cursor = ARGV[3]
  redis.call('SET', scan_key, cursor, 'PX', Form.digits(ttl_ms))
  return {}
end
local names = { unpack(ARGV, 3) }
if action == 'drop' then
  drop_names(names)
  return {}
end
local new_count = add_names(names)
if new_count == 0 then return {} end
return pick_names_to_check(names[1])
