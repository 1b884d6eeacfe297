-- Returns the state of locks after removing expired leases and serving waiters.
--
-- KEYS   five keys per lock (lib/lock.lua)
-- ARGV   1 maximum number of holders and waiters to list
-- reply  {kind, capacity, used, fence, now, closed until, number of waiters, holders, waiters}
--        {"kind", kind, capacity, index} | {"newer", index}
--        for multiple locks, a list of these
--
--        holders  {SHA-1 of the attempt, expiry, fence, weight, mode, metadata, renewed at or 0, ...}
--        waiters  {SHA-1 of the attempt, joined at, weight, mode, metadata, 1 if it seems gone or 0, ...}
--
-- Owner tokens and attempt IDs are secret, so attempt IDs are only returned hashed.
local Clock = require('locks.server-clock')
local Commit = require('locks.commit')
local Form = require('locks.delimited')
local Handover = require('locks.handover')
local Holders = require('locks.holders')
local Limits = require('locks.script-work-limits')
local Listing = require('locks.list-holders')
local Lock = require('locks.lock')
local Notifications = require('locks.waiter-notifications')
local Queue = require('locks.queue')

local max_listed = tonumber(ARGV[1])

-- Only report a waiter as gone after it's had plenty of time to subscribe.
local MIN_GONE_AGE_MS = 5000
-- Published to check whether a channel has a subscriber. Clients ignore it, because no waiter has the nonce
-- "-".
local PING = 'ping -'

local function list_holders(lock)
  local rows = {}
  for _, holder in ipairs(Listing.holders(lock, max_listed)) do
    Listing.append(rows, {
      redis.sha1hex(holder.attempt),
      holder.expires_at,
      holder.fence,
      holder.weight,
      holder.mode,
      holder.metadata,
      holder.renewed_at or 0,
    })
  end
  return rows
end

-- `search.has_subscriber` caches the ping result for each channel.
local function seems_gone(search, waiter)
  local age_ms = Clock.now() - Clock.to_ms(waiter.ticket)
  if waiter.max_queue_ms > 0 and age_ms > waiter.max_queue_ms then return true end
  if age_ms < MIN_GONE_AGE_MS or not Notifications.expects_subscriber(waiter) then return false end
  if search.has_subscriber[waiter.channel] == nil and search.probes < Limits.probes then
    search.probes = search.probes + 1
    search.has_subscriber[waiter.channel] = Notifications.publish(waiter.channel, PING)
  end
  return search.has_subscriber[waiter.channel] == false
end

local function list_waiters(lock)
  if not lock.record.first then return {} end
  local waiters = { lock.record.first }
  if max_listed > 1 then Listing.append(waiters, Queue.read_behind(lock, 0, max_listed - 1)) end
  local rows, search = {}, { has_subscriber = {}, probes = 0 }
  for _, waiter in ipairs(waiters) do
    local gone = Form.flag(seems_gone(search, waiter))
    local hash, joined_at = redis.sha1hex(waiter.attempt), Clock.to_ms(waiter.ticket)
    Listing.append(rows, { hash, joined_at, waiter.weight, waiter.mode, waiter.metadata, gone })
  end
  return rows
end

-- The record's waiter count is only an estimate, so count the sorted set.
local function count_waiters(lock)
  if lock.record.waiters_behind == 0 or not lock.record.first then return Queue.length(lock.record) end
  return Queue.count_behind(lock) + 1
end

local function inspect(keys)
  local lock, rejection = Lock.read(keys)
  if not lock then return rejection end
  local record = lock.record
  Handover.catch_up(lock)
  Commit.run(lock)
  return {
    record.kind,
    record.capacity,
    Holders.used_weight(record),
    record.fence,
    Clock.now(),
    record.closed_until,
    count_waiters(lock),
    list_holders(lock),
    list_waiters(lock),
  }
end

if Lock.count() == 1 then return inspect(Lock.keys(1)) end
Limits.divide(Lock.count())
local replies = {}
for i = 1, Lock.count() do
  replies[i] = inspect(Lock.keys(i))
end
return replies
