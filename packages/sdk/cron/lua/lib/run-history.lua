-- A job's history. The sorted set `order_key` holds run IDs by start time, and the hash `runs_key` holds one
-- line per run: "state attempt fence started_at ended_at scheduled_at details".
--
-- A skipped delivery's state is "skipped:<reason>". `ended_at` is 0 while running, `scheduled_at` is "-" if
-- the occurrence isn't a time, and `details` is a JSON object that starts with the occurrence.
--
-- `runs_key` also has the field SKIP_COUNT. It isn't in `order_key`, so readers never see it.
local Clock = require('locks.server-clock')
local Form = require('locks.delimited')
local Ttl = require('runs.ttl')

local Runs = {}

local MAX_RUNS = 200
-- Limits the work of one script if the history is too long.
local MAX_RUNS_DROPPED = 100
-- The runs between two trims (RUNS_PER_TRIM in record-attempt-start.lua) and their skips then add at most 75
-- entries, which one trim can drop.
local SKIPS_PER_TRIM = 5

-- "<the job's latest run ID> <skips since>". A skip reads and writes this hash anyway, so counting is free.
local SKIP_COUNT = '+'

function Runs.encode_time(scheduled_at)
  return scheduled_at and Form.digits(scheduled_at) or '-'
end

local function encode_run(run)
  local fields = {
    run.state,
    Form.digits(run.attempt),
    Form.digits(run.fence),
    Form.digits(run.started_at),
    Form.digits(run.ended_at or 0),
    Runs.encode_time(run.scheduled_at),
    run.details,
  }
  return table.concat(fields, ' ')
end

-- Returns nil if the line is missing or has a newer format.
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

-- Edits the JSON as a string, because cjson on some servers drops nulls and empty objects from the metadata.
local function details_with_error(details, error_text)
  local without_closing_brace = string.sub(details, 1, -2)
  return without_closing_brace .. ',"error":' .. cjson.encode(error_text) .. '}'
end

-- Returns the JSON-encoded occurrence, which ends at the first unescaped quote.
local function occurrence_in(details)
  return string.match(details, '^{"occurrence":"(.-[^\\])"')
end

-- `attempt` can also be a task, which has its latest attempt's token and round. Skipped deliveries have no
-- attempt, so they're listed by call ID.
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
  -- The range is inclusive, so this reads count + 1 IDs in case one is `latest_run`.
  for _, id in ipairs(redis.call('ZRANGE', job.order_key, 0, count)) do
    if id ~= job.latest_run and #dropped < count then table.insert(dropped, id) end
  end
  Runs.drop(job, dropped)
end

-- Ensures that both keys exist for at least `ttl_ms`, and returns a time until which they do.
function Runs.keep(job, ttl_ms)
  if job.history_until >= Clock.now() + ttl_ms then return job.history_until end
  local order_ttl_ms = Ttl.ensure(job.order_key, Ttl.SET, ttl_ms)
  return Clock.now() + math.min(order_ttl_ms, Ttl.ensure(job.runs_key, Ttl.HASH, ttl_ms))
end

-- Call this before writing the line, because trimming would never drop a run that's only in `runs_key`.
local function add_to_order(job, id, run)
  redis.call('ZADD', job.order_key, 'NX', Form.digits(run.started_at), id)
end

-- Call `Runs.keep` first.
function Runs.add(job, id, run)
  add_to_order(job, id, run)
  redis.call('HSETNX', job.runs_key, id, encode_run(run))
end

-- Between trims, the history may exceed MAX_RUNS, but readers never fetch more than that.
function Runs.trim(job)
  local excess = math.min(redis.call('ZCARD', job.order_key) - MAX_RUNS, MAX_RUNS_DROPPED)
  if excess > 0 then drop_oldest_runs(job, excess) end
end

-- Adds a skipped delivery, and returns the run with `run_id`, which is read in the same command.
function Runs.add_skip(job, call_id, skip, run_id)
  local run_line, listed_line, count_text =
    unpack(redis.call('HMGET', job.runs_key, run_id, call_id, SKIP_COUNT))
  local latest_run = job.latest_run or ''
  local counted_run, counted = string.match(count_text or '', '^(%S*) (%d+)$')
  local count = counted_run == latest_run and tonumber(counted) or 0
  if not listed_line then
    count = count + 1
    add_to_order(job, call_id, skip)
    redis.call('HSET', job.runs_key, call_id, encode_run(skip), SKIP_COUNT, latest_run .. ' ' .. count)
  end
  -- Readers fetch only the newest entries, so every skip trims well before they could hide the latest run.
  if count % SKIPS_PER_TRIM == 0 or count > MAX_RUNS / 2 then Runs.trim(job) end
  return decode_run(run_line)
end

function Runs.find(job, id)
  if not job then return nil end
  return decode_run(redis.call('HGET', job.runs_key, id))
end

-- Whether the run has the same occurrence as `details`.
function Runs.is_for(run, details)
  return occurrence_in(run.details) == occurrence_in(details)
end

-- `outcome` has `state`, `ended_at`, and optionally either new `details` or an `error` to add to the
-- existing details. Pass `known_run` to save reading it.
function Runs.record_end(job, id, outcome, known_run)
  local run = known_run or Runs.find(job, id)
  if not run or run.state == outcome.state then return end
  run.state = outcome.state
  run.ended_at = outcome.ended_at
  if outcome.details then
    run.details = outcome.details
  elseif outcome.error and outcome.error ~= '' then
    run.details = details_with_error(run.details, outcome.error)
  end
  redis.call('HSET', job.runs_key, id, encode_run(run))
end

-- Returns the latest runs' IDs and lines, oldest first.
function Runs.read_latest(job, count)
  local ids = redis.call('ZRANGE', job.order_key, -count, -1)
  if #ids == 0 then return {}, {} end
  return ids, redis.call('HMGET', job.runs_key, unpack(ids))
end

-- Looks at the skips since the latest run started, and counts the occurrences that were skipped because of
-- another occurrence.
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
