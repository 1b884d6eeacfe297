-- Takes the lock if it has room and nobody waits; otherwise joins the queue. The same request also polls,
-- and confirms a reservation. Its replies are listed in ../acquire.lua.
local Attempts = require('locks.attempts')
local Clock = require('locks.clock')
local Commit = require('locks.commit')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Join = require('locks.join')
local Lock = require('locks.lock')
local Queue = require('locks.queue')
local Waiter = require('locks.waiter')

local Acquire = {}

local MODES = {
  ['try'] = {},
  ['wait'] = { waits = true },
  ['barge-try'] = { barges = true },
  ['barge'] = { barges = true, waits = true },
  ['barge-steal'] = { barges = true, steals = true },
}

-- Decodes the arguments of ../acquire.lua.
function Acquire.request(kind, capacity, entry, mode, max_waiters)
  return {
    kind = kind,
    capacity = tonumber(capacity),
    waiter = Waiter.decode(entry),
    waits = MODES[mode].waits,
    barges = MODES[mode].barges,
    steals = MODES[mode].steals,
    max_waiters = tonumber(max_waiters),
  }
end

local function granted(holder)
  return { 'granted', holder.fence, holder.expires_at - Clock.now(), holder.owner, Clock.now() }
end

local function busy(lock, status, number)
  return { status, Holders.free_in(lock), Holders.last_granted_ago(lock.record), number, Clock.now() }
end

-- The attempt holds the lock already: by a reservation, or because this request is a repetition.
-- "granted" always means the whole TTL from now.
local function confirm(lock, request, holder)
  local waiter = request.waiter
  -- The attempt asked for less at first, or its lease was downgraded.
  if waiter.weight > holder.weight then return { 'ended' } end
  -- It may still have an entry if it got the lock out of turn, or if another process shares the attempt.
  local may_be_queued = request.barges or holder.owner ~= waiter.owner
  if may_be_queued and lock.record.first then Queue.leave(lock, waiter) end
  Holders.extend(lock, holder, waiter.ttl_ms)
  return granted(holder)
end

local function take(lock, waiter)
  if lock.record.first then Queue.leave(lock, waiter) end
  return granted(Holders.grant(lock, waiter, waiter.ttl_ms, Holders.next_fence(lock.record)))
end

local function wait(lock, request)
  local waiter, waiters = request.waiter, Queue.length(lock.record)
  if not request.waits then return busy(lock, 'held', waiters) end
  if Join.is_full(lock, waiter, request.max_waiters) then return busy(lock, 'full', waiters) end
  lock.caller_position = Join.queue(lock, waiter)
  return busy(lock, 'queued', lock.caller_position)
end

local function decide(lock, request)
  local record, waiter = lock.record, request.waiter
  local holder = Holders.find(lock, waiter.attempt)
  if holder then return confirm(lock, request, holder) end
  if Attempts.has_ended(lock, waiter.attempt) then return { 'ended' } end
  -- A resize may have made the capacity smaller than this weight.
  if waiter.weight > Holders.capacity_for(record, waiter) then return Lock.mismatch(lock) end

  if request.steals then
    Holders.break_all(lock)
    record.closed_until = 0
  end
  local is_its_turn = not record.first or request.barges
  if is_its_turn and Holders.has_room(record, waiter) then return take(lock, waiter) end
  return wait(lock, request)
end

-- Commits the lock, and returns the reply.
function Acquire.run(lock, request)
  if lock.record.kind ~= request.kind then return Lock.mismatch(lock) end
  lock.caller = request.waiter
  Handover.expire(lock)
  -- Waiters come first, the caller among them. But a steal would evict them at once.
  if not request.steals then Handover.promote(lock) end
  local reply = decide(lock, request)
  if request.steals then Handover.promote(lock) end
  Commit.run(lock)
  return reply
end

return Acquire
