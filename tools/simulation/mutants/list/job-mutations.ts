import type { MutationsByFile } from "../load-mutant.ts";

/** Bugs in jobs and `once`. */
export const JOB_MUTATIONS: MutationsByFile = {
  "cron/job/parse-run-options.ts": {
    "lock-of-its-own": {
      description: "Each occurrence has its own lock, although occurrences must not overlap.",
      find: 'lockName: lock === "job" ? jobLockName(task.job) : taskLock(task)',
      replace: "lockName: jobLockName(task.job) && taskLock(task)",
      primitive: "cron",
      seed: 2,
    },
  },
  "cron/job/lock-and-start-together.ts": {
    "only-attempt-carried": {
      description: "A job's only attempt begins with its first request, whose reply may be lost.",
      find: "taskPlan.params.attempts !== 1",
      replace: "taskPlan.params.attempts >= 0",
      primitive: "cron",
      seed: 1,
    },
  },
  "cron/status/build-missed-runs-report.ts": {
    "withdrawn-start-has-reported": {
      description: "onMissed begins at the latest start, although that was withdrawn.",
      find: "const from = findReportStart(\n",
      replace: 'const from = previousOccurrenceRecord?.state === "idle" ? previousAt : findReportStart(\n',
      primitive: "cron",
      seed: 4,
    },
    "missed-reported-again": {
      description: "onMissed begins at the oldest run of the history.",
      find: "Math.max(...reportedTimes)",
      replace: "Math.min(...reportedTimes)",
      primitive: "cron",
      seed: 1,
    },
  },
  "cron/status/lateness-rules.ts": {
    "unanswered-start-has-reported": {
      description: "onMissed begins at a start that had no reply and could not be withdrawn.",
      find: 'state === "abandoned" && !error',
      replace: 'state === "abandoned" && Boolean(error)',
      primitive: "cron",
      seed: 1,
    },
    "catch-up-is-a-delay": {
      description: "A time that is caught up by hand counts as a delay of the scheduler.",
      find: "delayMs < intervalMs ?",
      replace: "delayMs > 0 ?",
      primitive: "cron",
      seed: 1,
    },
  },
  "runs/lua/lib/task-record.lua": {
    "lifetime-last": {
      description: "A new record gets its TTL in a second step.",
      find: "if not exists then Ttl.create(task.key, Ttl.HASH, ttl_ms) end",
      replace:
        "if not exists then\n    redis.call('HSET', task.key, '-', '')\n    redis.call('PEXPIRE', task.key, ttl_ms)\n  end",
      primitive: "cron",
      seed: 4,
    },
    "result-lost": {
      description: "The result is not stored.",
      find: "    result = outcome.result,",
      replace: "    result = '',",
      primitive: "once",
      seed: 1,
    },
    "result-after-state": {
      description: "A success is written in two steps, and the script may be stopped between them.",
      find: "  Task.write(task, changes)\n",
      replace:
        "  Task.write(task, { state = outcome.state, fence = outcome.fence, round = outcome.round, ended_at = 1, result = '', result_stored = 1 })\n  Task.write(task, changes)\n",
      primitive: "cron",
      seed: 1,
    },
  },
  "cron/lua/lib/begin-attempt.lua": {
    "success-forgotten": {
      description: "A task that has succeeded begins again.",
      find: "if task.state == 'succeeded' then",
      replace: "if task.state == 'succeeded' and args.fence == 0 then",
      primitive: "cron",
      seed: 1,
    },
    "too-soon-for-nobody": {
      description: "lockAtLeastForMs delays no other run.",
      find: "call.job.reserved_until > Clock.now() and",
      replace: "call.job.reserved_until > Clock.now() + 3600000 and",
      primitive: "cron",
      seed: 2,
    },
  },
  "cron/lua/lib/record-attempt-start.lua": {
    "hold-shortened": {
      description: "The period of lockAtLeastForMs starts at 0 instead of at the attempt.",
      find: "{ reserved_until = reserved_until,",
      replace: "{ reserved_until = Clock.now(),",
      primitive: "cron",
      seed: 2,
    },
    "hold-last": {
      description: "Other occurrences are blocked only after the attempt has started.",
      find: "  reserve_job(args, job)\n  if not",
      replace:
        "  Task.set_ttl(task, task_ttl_ms(args))\n  Task.write(task, attempt)\n  reserve_job(args, job)\n  if not",
      primitive: "cron",
      seed: 115,
    },
  },
  "cron/lua/lib/finish-attempt.lua": {
    "history-first": {
      description: "A success is written to the history before the task's record.",
      find: "    record_in_task(args, task, run",
      replace:
        "  Runs.record_end(job, Runs.id(args), { state = args.state, ended_at = now, details = args.details })\n  record_in_task(args, task, run",
      primitive: "cron",
      seed: 1,
    },
  },
  "cron/lua/lib/job-record.lua": {
    "lifetime-assumed": {
      description: "A job's record is taken to have a TTL, although it does not say so.",
      find: "if job.lives_until < Clock.now() + ttl_ms then",
      replace: "if job.lives_until > 0 and job.lives_until < Clock.now() + ttl_ms then",
      primitive: "cron",
      seed: 1,
    },
  },
  "cron/lua/acquire-and-begin-job.lua": {
    "duplicate-takes-lock": {
      description: "A delivery takes the lock although its occurrence has succeeded.",
      find: "if early_reply[1] ~= 'running' and early_reply[1] ~= 'busy' then",
      replace: "if early_reply[1] == 'soon' or early_reply[1] == 'exhausted' then",
      primitive: "cron",
      seed: 1,
    },
  },
  "cron/lua/withdraw-job-start.lua": {
    "any-start-withdrawn": {
      description: "A delivery without a reply withdraws the attempt of another one.",
      find: "if Task.is_running_for(task, call_id) then",
      replace: "if task.state == 'running' then",
      primitive: "cron",
      seed: 19,
    },
  },
  "once/lua/acquire-and-begin.lua": {
    "result-ignored": {
      description: "A key of once that has succeeded begins again.",
      find: "  if task.state == 'succeeded' then",
      replace: "  if task.state == 'succeeded' and Clock.now() % 2 == 0 then",
      primitive: "once",
      seed: 1,
    },
  },
  "once/lua/finish-and-release.lua": {
    "lost-lease-records": {
      description: "An attempt of once whose lease was lost overwrites a later one.",
      find: "if lock and is_held(lock) then",
      replace: "if lock then",
      primitive: "once",
      seed: 12,
    },
  },
  "cron/commands/job-reader.ts": {
    "history-believed": {
      description: "Runs that the history shows as running are never updated.",
      find: "if (inProgressRuns.length === 0) return foundJobs;",
      replace: "if (inProgressRuns.length >= 0) return foundJobs;",
      primitive: "cron",
      seed: 132,
    },
  },
};
