-- Takes several names if all of them are free and nobody waits for any; otherwise none.
--
-- KEYS  5i-4.. record, queue, holders, expiries, cancelled attempts, of the i-th name
-- ARGV  1 queue entry (holders.lua), the same for all
-- reply {"granted", remaining ms, owner, now, fence, fence, ...} | {"held", i, free in ms, held for ms, now}
--       | {"ended"} | {"kind", kind, capacity, i} | {"newer", i}
--
-- One step, because all or nothing must be decided on one state of all names. If it is stopped halfway, a repetition takes
-- the rest, and a cancellation releases what was taken.
--@acknowledged granted
--@include mutex, record, holders, queue
local a = parse_entry(ARGV[1])
local now, micros = clock()
local records = {}
for i = 1, #KEYS / KEYS_PER_NAME do
  local r, other = read(i, 'mutex', '1')
  if not r then return other end
  if r.kind ~= 'mutex' then return { 'kind', r.kind, r.capacity, i } end
  if expire(r, now) then
    promote(r, now, micros)
    commit(r, now)
  end
  if over(r, a.attempt, now) then return { 'ended' } end
  -- After the first busy name, the others need not be read.
  if r.attempt ~= a.attempt and (r.attempt ~= '-' or r.head ~= '-' or r.closed > now) then
    return { 'held', i, free_in(r, now), math.max(now - math.floor(r.fence / 1000), 0), now }
  end
  -- A repetition by another process continues the lease with its first owner.
  if r.attempt == a.attempt then a.owner = r.owner end
  records[i] = r
end

local reply = { 'granted', a.ttl, a.owner, now }
for i, r in ipairs(records) do
  if r.attempt ~= a.attempt then
    grant(r, a, a.ttl, now, micros)
    write(r, now)
  elseif r.expiry < now + a.ttl then
    -- "granted" always means the whole ttl from now.
    r.expiry, r.moved = now + a.ttl, r.head ~= '-'
    commit(r, now)
  end
  reply[4 + i] = r.fence
end
return reply
