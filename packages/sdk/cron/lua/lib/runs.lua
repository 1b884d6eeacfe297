-- The history of a job. The sorted set `order_key` has the ids of its runs by start time, and the hash
-- `runs_key` has a line for each: "state attempt fence started_at ended_at scheduled_at details".
--
-- The state of a skipped delivery is "skipped:<reason>". `ended_at` is 0 while the run lasts, `scheduled_at`
-- is "-" if the occurrence is not a time, and `details` is a JSON object that starts with the occurrence.
local Form = require('locks.form')
local Ttl = require('runs.ttl')

local Runs = {}

local MAX_RUNS = 200
-- Limits the work of one script if the history is too long.
local MAX_RUNS_DROPPED = 100

local function encode_run(run)
  local scheduled_at = '-'
  if run.scheduled_at then scheduled_at = Form.digits(run.scheduled_at) end
  local fields = {
    run.state,
    Form.digits(run.attempt),
    Form.digits(run.fence),
    Form.digits(run.started_at),
    Form.digits(run.ended_at or 0),
    scheduled_at,
    run.details,
  }
  return table.concat(fields, ' ')
end

-- Returns nil for a missing line, and for one of a later format.
local function decode_run(line)
  local state, attempt, fence, started_at, ended_at, scheduled_at, details =
    string.match(line or '', '^(%S+) (%d+) (%d+) (%d+) (%d+) (%S+) (.*)$')
  if not state then return nil end
  return {
    state = state,
    attempt = tonumber(attempt),
    fence = tonumber(fence),
    started_at = tonumber(started_at),
    ended_at = tonumber(ended_at),
    scheduled_at = tonumber(scheduled_at),
    details = details,
  }
end

-- Details are changed as text, because some servers' cjson drops nulls and empty objects of the metadata.
local function details_with_error(details, error_text)
  local without_closing_brace = string.sub(details, 1, -2)
  return without_closing_brace .. ',"error":' .. cjson.encode(error_text) .. '}'
end

-- Returns the JSON text of the occurrence, which ends at the first quote that is not escaped.
local function occurrence_in(details)
  return string.match(details, '^{"occurrence":"(.-[^\\])"')
end

-- The id of an attempt's run. A task has the token and round of its latest attempt, so it can be passed too.
-- A skipped delivery has no attempt, and is listed under the id of its call.
function Runs.id(attempt)
  return Form.digits(attempt.fence) .. '.' .. Form.digits(attempt.round)
end

function Runs.drop(job, ids)
  redis.call('HDEL', job.runs_key, unpack(ids))
  redis.call('ZREM', job.order_key, unpack(ids))
end

-- Never drops `job.latest_run`, since it shows the state of the job.
local function drop_oldest_runs(job, count)
  local dropped = {}
  -- The range includes its end, so this reads count + 1 ids, in case `latest_run` is among them.
  for _, id in ipairs(redis.call('ZRANGE', job.order_key, 0, count)) do
    if id ~= job.latest_run and #dropped < count then table.insert(dropped, id) end
  end
  Runs.drop(job, dropped)
end

-- Adds a run unless it is there. The order is written first, because a run that is missing from the order
-- would never be dropped. Each key's TTL is checked, since either may have been evicted without the others.
function Runs.add(job, id, run, ttl_ms)
  Ttl.ensure(job.order_key, Ttl.SET, ttl_ms)
  Ttl.ensure(job.runs_key, Ttl.HASH, ttl_ms)
  redis.call('ZADD', job.order_key, 'NX', Form.digits(run.started_at), id)
  redis.call('HSETNX', job.runs_key, id, encode_run(run))
end

-- Drops the oldest runs. Until then, the history may have more than MAX_RUNS, which no reader asks for.
function Runs.trim(job)
  local excess = math.min(redis.call('ZCARD', job.order_key) - MAX_RUNS, MAX_RUNS_DROPPED)
  if excess > 0 then drop_oldest_runs(job, excess) end
end

-- Returns the run if the history has it, but not yet with this state.
function Runs.find_outdated(job, id, state)
  if not job then return nil end
  local run = decode_run(redis.call('HGET', job.runs_key, id))
  if run and run.state ~= state then return run end
  return nil
end

-- Records how a run ended, unless that has been done. `ending` has `state` and `ended_at`, and may have new
-- `details`, or an `error` to add to the old ones.
function Runs.record_end(job, id, ending)
  local run = Runs.find_outdated(job, id, ending.state)
  if not run then return end
  run.state = ending.state
  run.ended_at = ending.ended_at
  if ending.details then
    run.details = ending.details
  elseif ending.error and ending.error ~= '' then
    run.details = details_with_error(run.details, ending.error)
  end
  redis.call('HSET', job.runs_key, id, encode_run(run))
end

-- Returns the ids of the latest runs and their lines, oldest first.
function Runs.read_latest(job, count)
  local ids = redis.call('ZRANGE', job.order_key, -count, -1)
  if #ids == 0 then return {}, {} end
  return ids, redis.call('HMGET', job.runs_key, unpack(ids))
end

-- Counts the occurrences that were skipped in favour of another one since the latest run started.
function Runs.count_refused_occurrences(job)
  local ids, lines = Runs.read_latest(job, MAX_RUNS)
  local counted = {}
  local count = 0
  for i = #ids, 1, -1 do
    local run = decode_run(lines[i])
    if not run or not string.find(run.state, '^skipped') then break end
    local occurrence = occurrence_in(run.details) or ids[i]
    local gave_way = run.state == 'skipped:overlap' or run.state == 'skipped:too-soon'
    if gave_way and not counted[occurrence] then
      counted[occurrence] = true
      count = count + 1
    end
  end
  return count
end

return Runs
