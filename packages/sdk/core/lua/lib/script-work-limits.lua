-- Caps the work a script does per lock. Upstash terminates scripts after about 250 ms, so work must not grow
-- with the number of holders or waiters. A script that hits a limit sets `lock.is_unfinished`. A waiter is
-- then told to poll immediately, and that poll continues the work.
local Limits = {
  -- Expired leases removed.
  expiries = 250,
  -- Steps at the front of the queue. Each serves or drops one waiter, or skips consecutive absent waiters.
  promotions = 12,
  -- Waiters read per scan.
  reads = 200,
  -- Messages published per search for a subscribed waiter.
  probes = 24,
}

-- Splits the limits among the locks of a multi-lock script. Each lock's share is at least enough for one
-- handover.
function Limits.divide(name_count)
  for _, limit in ipairs({ 'expiries', 'promotions', 'reads', 'probes' }) do
    Limits[limit] = math.max(math.ceil(Limits[limit] / name_count), 2)
  end
end

return Limits
