-- The first request of a delivery. It asks whether there is anything to do, tries to take the lock if so, and
-- starts an attempt with the grant. A duplicate that took the lock would make another occurrence give way.
--
-- KEYS  the five keys of the lock, then the four of begin.lua, then the attempt's cancellation key
-- ARGV  1 to 5 those of the locks' acquire.lua  6 to 24 those of begin.lua, without a lease
--       25 "1" if the call would queue for the lock
-- reply {{"skipped"}, the reply of begin.lua}: the lock was not needed
--       | {the reply of acquire.lua, the reply of begin.lua under the lease if it was granted, else without}
--       | a refusal of the lock's name, as from acquire.lua
--
-- One step, to save round trips, and to read the records once. If it is stopped after the grant, its
-- repetition gets the same lease.
--@acknowledged beganWithLock
local AcquireWith = require('locks.acquire-with')
local Begin = require('jobs.begin')
local Calls = require('jobs.calls')
local Clock = require('locks.clock')

local args = Begin.decode_args(unpack(ARGV, 6))
local would_queue = ARGV[25] == '1'

local call, refusal = Begin.read(args, unpack(KEYS, 6, 9))
if not call then return { { 'skipped' }, refusal } end
if Calls.is_over(call.task, args.call_id) then return { { 'skipped' }, { 'stale', Clock.now() } } end

local function ask_on_arrival()
  local arrival = Begin.decode_args(unpack(ARGV, 6))
  -- Neither answer ends the call yet: only the lock shows whether another run is alive.
  arrival.final_if_running, arrival.final_if_busy = false, false
  -- A call that queues would outwait the time between two starts, so it is measured between arrivals, too.
  if not would_queue then arrival.lock_at_least_ms = 0 end
  return Begin.answer({ args = arrival, task = call.task, job = call.job })
end

local function begin(fence)
  args.fence, args.is_with_grant = fence, true
  return Begin.answer(call)
end

local answer = ask_on_arrival()
if answer[1] ~= 'running' and answer[1] ~= 'busy' then return { { 'skipped' }, answer } end

local function answer_if_busy()
  return answer
end

local reply = AcquireWith.fast(begin)
if reply then return reply end
return AcquireWith.general(begin, answer_if_busy)
