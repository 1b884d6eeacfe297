-- Takes the name if it is free and nobody waits; otherwise joins the queue, or stays in it.
--
-- KEYS  1 record, 2 queue, 3 holders, 4 expiries, 5 cancelled attempts
-- ARGV  1 kind  2 capacity, as this caller counts  3 queue entry (holders.lua)
--       4 "try": do not wait | "wait": in turn | "barge", "barge-try": the same, but ahead of the queue if there is room
--         | "barge-steal": end all leases and take the name
--       5 the most waiters, 0 for no limit
-- reply {"granted", fence, remaining ms, owner, now}
--       | {"queued", free in ms, held for ms, position, now} | {"held" or "full", free in ms, held for ms, waiters, now}
--       | {"ended"} | {"kind", kind, capacity} | {"newer"}
--
-- One step, because holders, queue, the next fencing token and the grant must belong to the same state.
--@acknowledged granted
--@include mutex
stored, time = redis.pcall('GET', KEYS[1]), redis.call('TIME')
local taken = ARGV[1] == 'mutex' and take_free(KEYS[1], ARGV[3])
if taken then return taken end
--@include record, holders, shared, queue
local kind, capacity, text, mode, most = ARGV[1], ARGV[2], ARGV[3], ARGV[4], tonumber(ARGV[5])
local a = parse_entry(text)
caller = a
local now, micros = clock()
local r, other = read(1, kind, capacity)
if not r then return other end
if r.kind ~= kind then return { 'kind', r.kind, r.capacity } end

local barges, steals = string.sub(mode, 1, 5) == 'barge', mode == 'barge-steal'
local changed = expire(r, now)
-- Skip promotion before a steal, which would evict the promoted waiter.
if r.head ~= '-' and not steals then changed = promote(r, now, micros) or changed end

local function done(reply)
  -- A steal that came too late leaves the name to the waiters.
  if steals then changed = promote(r, now, micros) or changed end
  if changed then commit(r, now) end
  -- Waiters ahead of it may have been skipped.
  if reply[1] == 'queued' and select(2, head(r)) == text then reply[4] = 1 end
  return answer(reply)
end

local mine = holder(r, a.attempt)
if mine then
  -- An earlier execution may have been stopped before it deleted the queue entry.
  if r.waiting > 0 then leave(r, text) end
  changed = changed or r.served
  -- The attempt asked for less at first, or its lease was downgraded.
  if a.weight > mine.weight then return done({ 'ended' }) end
  -- "granted" always means the whole ttl from now. This confirms a reservation from the queue.
  if mine.expiry < now + a.ttl then
    mine.expiry = now + a.ttl
    put_holder(r, a.attempt, mine)
    changed, r.moved = true, r.head ~= '-'
  end
  return done({ 'granted', mine.fence, mine.expiry - now, mine.owner, now })
end
if over(r, a.attempt, now) then return done({ 'ended' }) end

-- After a resize, the capacity may be smaller than this weight.
if a.weight > capacity_for(r, a) then return done({ 'kind', r.kind, r.capacity }) end

if steals then
  break_all(r)
  r.closed = 0
end
local ticket, first = head(r)
local free = r.closed <= now and r.used + a.weight <= capacity_for(r, a, first == text and ticket)
if free and (not first or first == text or barges or passes(r, text, now)) then
  -- `commit` deletes its entry after it has written the record.
  if first then leave(r, text) end
  grant(r, a, a.ttl, now, micros)
  changed = true
  return done({ 'granted', r.fence, a.ttl, a.owner, now })
end

if most > 0 and first then r.waiting = count_all_behind(r) end
local waiters = r.waiting + (first and 1 or 0)
local held_for = math.max(now - math.floor(r.fence / 1000), 0)
if string.sub(mode, -3) == 'try' then return done({ 'held', free_in(r, now), held_for, waiters, now }) end
if most > 0 and waiters >= most and not has_place(r, text) then return done({ 'full', free_in(r, now), held_for, waiters, now }) end
local position, same = enqueue(r, text, now, micros)
changed = changed or not same
-- An unclaimed grant may be one of many to waiters that died together, so another one must know when it ends.
local granted_at = r.fence / 1000
if position > 1 and r.expiry - granted_at <= a.claim + 1 and (same or now - granted_at > a.claim / 4) then
  if changed then r.moved = true else tell_first(r, now) end
end
return done({ 'queued', free_in(r, now), held_for, position, now })
