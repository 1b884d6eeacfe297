-- How much one script does for a name. Upstash stops a script after about 250 ms, so no work may grow
-- with the number of holders or waiters. A script that reaches a limit sets `lock.is_unfinished`. A waiter
-- is then told to poll at once, and its script continues.
local Limits = {
  -- Expired leases that it ends.
  expiries = 250,
  -- Steps at the front of the queue. Each serves or drops one waiter, or skips a run of absent ones.
  promotions = 12,
  -- Waiters that it reads in one search.
  reads = 200,
  -- Messages that it publishes in one search for a subscribed waiter.
  probes = 24,
}

-- A script for several names divides the limits among them. Each name keeps enough for one handover.
function Limits.divide(name_count)
  for _, limit in ipairs({ 'expiries', 'promotions', 'reads', 'probes' }) do
    Limits[limit] = math.max(math.ceil(Limits[limit] / name_count), 2)
  end
end

return Limits
