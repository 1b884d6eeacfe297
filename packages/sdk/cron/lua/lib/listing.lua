-- The job list is a sorted set of names, all with score 0. It makes the cost of finding jobs independent of
-- the number of runs. A prefix distinguishes names from the set's placeholder (ttl.lua).

local Listing = {}

local JOB_NAME_PREFIX = '='

function Listing.encode(name)
  return JOB_NAME_PREFIX .. name
end

function Listing.decode(member)
  return string.sub(member, #JOB_NAME_PREFIX + 1)
end

return Listing
