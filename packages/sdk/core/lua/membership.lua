-- Reads this server's membership in a quorum. If asked to, admits it: lets it vote, for the first time or
-- after a recovery.
--
-- KEYS   1 the membership (lib/membership.lua)
-- ARGV   1 the epoch, in case a recovery begins  2 how long a recovery takes, in ms
--        3 "lossy" or "durable": what a restart does to the data
--        4 the epoch to admit; "" to initialize the quorum, whatever its epoch; missing to read only
--        5 the minimum token: at least every token that the server may have forgotten
-- reply  {epoch, "voting" or "barred" (recovering), ms until it can be admitted, the greatest token that is
--        possible here, now} | {"newer"}
--
-- One step, because the first client that notices a loss must record it, and no other epoch may begin
-- before the server votes.
local Clock = require('locks.clock')
local Membership = require('locks.membership')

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
