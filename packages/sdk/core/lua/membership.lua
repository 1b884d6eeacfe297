-- Reads this server's quorum membership. On request, admits the server so it can vote, either for the first
-- time or after recovery.
--
-- KEYS   1 the membership (lib/quorum-membership.lua)
-- ARGV   1 epoch to use if recovery starts
--        2 recovery duration in ms
--        3 "lossy" or "durable": whether a restart can lose data
--        4 epoch to admit; "" to initialize the quorum regardless of epoch; omit to only read
--        5 minimum token: at least as high as any token the server may have lost
-- reply  {epoch, "voting" or "barred" (recovering), ms until it can be admitted, highest token possible
--        on this server, now} | {"newer"}
--
-- Atomic because the first client to detect data loss must record it, and no other epoch may start before the
-- server votes.
local Clock = require('locks.server-clock')
local Membership = require('locks.quorum-membership')

local client = { new_epoch = ARGV[1], recovery_ms = tonumber(ARGV[2]), restarts = ARGV[3] }
local epoch_to_admit, min_fence = ARGV[4], ARGV[5]

local function should_admit(member)
  if member.state == Membership.VOTING then return false end
  if epoch_to_admit == '' then return true end
  return epoch_to_admit == member.epoch and Membership.recovers_in(member) == 0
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
return { member.epoch, member.state, Membership.recovers_in(member), greatest_fence, Clock.now() }
