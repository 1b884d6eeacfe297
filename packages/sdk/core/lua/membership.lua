-- Reads this server's quorum membership. On request, admits the server so it can vote, either for the first
-- time or after recovery.
--
-- KEYS   1 the membership (lib/quorum-membership.lua)
-- ARGV   1 epoch to use if recovery starts
--        2 recovery duration in ms
--        3 "lossy" or "durable": whether a restart can lose data
--        4 epoch to admit; omit to only read
--        5 minimum token: at least as high as any token the server may have lost
--        6 when that epoch began, to skip the wait in a new quorum; otherwise omit
-- reply  {epoch, "voting" or "barred" (recovering), ms until it can be admitted, highest token possible
--        on this server, now, when the epoch began (0 if voting), recovery duration in ms, highest token
--        recorded}
--        {"newer"}
--
-- Atomic because the first client to detect data loss must record it, and no other epoch may start before the
-- server votes.
local Clock = require('locks.server-clock')
local Membership = require('locks.quorum-membership')

local client = { new_epoch = ARGV[1], recovery_ms = tonumber(ARGV[2]), restarts = ARGV[3] }
local epoch_to_admit, min_fence, founded_epoch_start = ARGV[4], ARGV[5], tonumber(ARGV[6] or '')

local function epoch_start(member)
  if member.state == Membership.VOTING then return 0 end
  return member.recovered_at - member.recovery_ms
end

local function should_admit(member)
  if member.state == Membership.VOTING or epoch_to_admit ~= member.epoch then return false end
  -- The name isn't enough: a delayed copy of the request that began the epoch reuses it on an emptied server.
  if founded_epoch_start then return founded_epoch_start == epoch_start(member) end
  return Membership.recovers_in(member) == 0
end

local member = Membership.check(client)
if not member then return { 'newer' } end
if should_admit(member) then
  member.state = Membership.VOTING
  member.min_fence = math.max(member.min_fence, member.max_fence, tonumber(min_fence))
  member.max_fence = member.min_fence
  Membership.save(member)
end
local greatest_fence = math.max(member.max_fence, member.min_fence, Clock.micros())
return {
  member.epoch,
  member.state,
  Membership.recovers_in(member),
  greatest_fence,
  Clock.now(),
  epoch_start(member),
  member.recovery_ms,
  member.max_fence,
}
