-- The job list is a sorted set of names, all with score 0. With this list, finding jobs costs the same no
-- matter how many runs exist. Each name gets a prefix so that it can't be mistaken for the set's placeholder
-- (ttl.lua).

local Listing = {}

local JOB_NAME_PREFIX = '='

function Listing.encode(name)
  return JOB_NAME_PREFIX .. name
end

function Listing.decode(member)
  return string.sub(member, #JOB_NAME_PREFIX + 1)
end

return Listing
