-- Whether this server may vote in a quorum. Each namespace has one key for that, the last of KEYS.
--
-- A server without the key is new, or has lost its data. With another run_id it was restarted, or is a
-- promoted replica, and may have lost the latest writes. Either way it may have forgotten leases that
-- others rely on, so it is recovering until those have ended.
local Clock = require('locks.clock')
local Form = require('locks.form')

-- "barred" is the stored word for a server that is recovering.
local Membership = { VOTING = 'voting', RECOVERING = 'barred' }

local UNKNOWN_RUN = '-'

-- Later versions may add fields after a tab, which are kept. A legacy client mistakes such a text for a
-- missing key and begins a new epoch, so nothing may be added while its clients are in use.
local STORED = {
  separator = ' ',
  fields = {
    { 'state', tostring },
    -- A new random name for every recovery.
    { 'epoch', tostring },
    -- When the recovery is over, so that the server can be admitted.
    { 'recovered_at', tonumber },
    -- At least every token that it may have forgotten. It gives only greater ones.
    { 'min_fence', tonumber },
    -- The greatest token that it has given or accepted, for any name.
    { 'max_fence', tonumber },
    -- How long a recovery takes: the greatest value of any client.
    { 'recovery_ms', tonumber },
    { 'run_id', tostring },
  },
}

local function decode(text)
  local fields, extra = string.match(text, '^([^\t]*)(.*)$')
  local member = Form.decode(STORED, fields)
  if not member or string.find(member.run_id, ' ', 1, true) then return nil end
  if member.state ~= Membership.VOTING and member.state ~= Membership.RECOVERING then return nil end
  member.extra = extra
  return member
end

function Membership.save(member)
  redis.call('SET', KEYS[#KEYS], Form.encode(STORED, member) .. member.extra)
end

-- Returns the membership or nil, and whether the key holds something that only a later version can read.
function Membership.read()
  local text = redis.pcall('GET', KEYS[#KEYS])
  if not text then return nil, false end
  if type(text) ~= 'string' then return nil, true end
  local member = decode(text)
  return member, member == nil
end

-- `restarts`: "durable" if a restart loses no write, and so need not be noticed.
local function read_run_id(restarts)
  if restarts == 'durable' then return UNKNOWN_RUN end
  local info = redis.pcall('INFO', 'server')
  if type(info) ~= 'string' then return UNKNOWN_RUN end
  return string.match(info, 'run_id:(%w+)') or UNKNOWN_RUN
end

local function has_restarted(member, run_id)
  return run_id ~= UNKNOWN_RUN and member.run_id ~= UNKNOWN_RUN and run_id ~= member.run_id
end

-- `before`: the membership until now, or nil. Its tokens are kept: the real ones are at least as great.
local function begin_recovery(before, client, run_id)
  before = before or { min_fence = 0, max_fence = 0, recovery_ms = 0, extra = '' }
  local recovery_ms = math.max(before.recovery_ms, client.recovery_ms)
  local member = {
    state = Membership.RECOVERING,
    epoch = client.new_epoch,
    recovered_at = Clock.now() + recovery_ms,
    min_fence = before.min_fence,
    max_fence = before.max_fence,
    recovery_ms = recovery_ms,
    run_id = run_id,
    extra = before.extra,
  }
  Membership.save(member)
  return member
end

-- Stores the run_id if it was unknown. Makes the recovery longer if this client allows longer leases.
local function update(member, client, run_id)
  local longer_by_ms = math.max(client.recovery_ms - member.recovery_ms, 0)
  local is_run_new = run_id ~= UNKNOWN_RUN and run_id ~= member.run_id
  if longer_by_ms == 0 and not is_run_new then return end
  if is_run_new then member.run_id = run_id end
  member.recovery_ms = member.recovery_ms + longer_by_ms
  if member.state == Membership.RECOVERING then member.recovered_at = member.recovered_at + longer_by_ms end
  Membership.save(member)
end

-- Returns the membership, after beginning a recovery if one is needed; nil if a later version wrote it.
-- `client`: { new_epoch, recovery_ms, restarts }.
function Membership.check(client)
  local member, is_newer = Membership.read()
  if is_newer then return nil end
  local run_id = read_run_id(client.restarts)
  if not member or has_restarted(member, run_id) then return begin_recovery(member, client, run_id) end
  update(member, client, run_id)
  return member
end

-- Returns the membership if the server votes, and has not restarted since. Changes nothing.
function Membership.read_if_voting(restarts)
  local member = Membership.read()
  if not member or member.state ~= Membership.VOTING then return nil end
  local run_id = read_run_id(restarts)
  if run_id ~= UNKNOWN_RUN and run_id ~= member.run_id then return nil end
  return member
end

function Membership.recovers_in(member)
  return math.max(member.recovered_at - Clock.now(), 0)
end

-- Call this for every token that the server gives or accepts, before the record is saved.
function Membership.note_fence(member, fence)
  if fence <= member.max_fence then return end
  member.max_fence = fence
  Membership.save(member)
end

return Membership
