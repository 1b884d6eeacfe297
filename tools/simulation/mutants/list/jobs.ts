import type { Mistakes } from "../mutant.ts";

/** Mistakes in jobs, and in functions that run once. */
export const JOBS: Mistakes = {
  "../cron/job/parse-run.ts": {
    "lock-of-its-own": {
      what: "Each occurrence has its own lock, although occurrences must not overlap.",
      find: 'lockName: lock === "job" ? jobLock(task.job) : taskLock(task)',
      replace: "lockName: jobLock(task.job) && taskLock(task)",
      primitive: "cron",
      seed: 2,
    },
  },
  "../cron/scripts/task.lua": {
    "lifetime-last": {
      what: "A new record gets its TTL in a second step.",
      find: "    create_key(task.key, BLANK_HASH, ttl_ms)",
      replace:
        "    redis.call('HSET', task.key, '-', '')\n    redis.call('PEXPIRE', task.key, whole(ttl_ms))",
      primitive: "once",
      seed: 11,
    },
  },
  "../cron/scripts/begin.lua": {
    "success-forgotten": {
      what: "A task that has succeeded begins again.",
      find: "if task.state == 'succeeded' then",
      replace: "if task.state == 'succeeded' and args.fence == 0 then",
      primitive: "once",
      seed: 1,
    },
    "too-soon-for-nobody": {
      what: "lockAtLeastForMs delays no other run.",
      find: "job.reserved_until > now and",
      replace: "job.reserved_until > now + 3600000 and",
      primitive: "cron",
      seed: 2,
    },
    "hold-shortened": {
      what: "The period of lockAtLeastForMs starts at 0 instead of at the attempt.",
      find: "{ reserved_until = reserved_until,",
      replace: "{ reserved_until = now,",
      primitive: "cron",
      seed: 2,
    },
    "hold-last": {
      what: "Other occurrences are blocked only after the attempt has started.",
      find: "  reserve_job()\n  set_task_ttl(task, ttl_ms)\n  write_task(task, attempt)\n",
      replace: "  set_task_ttl(task, ttl_ms)\n  write_task(task, attempt)\n  reserve_job()\n",
      primitive: "cron",
      seed: 115,
    },
  },
  "../cron/scripts/finish.lua": {
    "result-lost": {
      what: "The result is not stored.",
      find: "    result = args.result,",
      replace: "    result = '',",
      primitive: "once",
      seed: 1,
    },
    "result-after-state": {
      what: "A success is written in two steps, and the script may be stopped between them.",
      find: "  set_task_ttl(task, args.keep_ms)\n",
      replace:
        "  set_task_ttl(task, args.keep_ms)\n  write_task(task, { state = args.state, fence = args.fence, round = args.round, ended_at = now, result_stored = 1 })\n",
      primitive: "once",
      seed: 6,
    },
    "history-first": {
      what: "A success is written to the history before the task's record.",
      find: "  record_in_task()\n  record_in_job(now)\n",
      replace:
        "  end_run(job, run_id(args), { state = args.state, ended_at = now, details = args.details })\n  record_in_task()\n  record_in_job(now)\n",
      primitive: "cron",
      seed: 11,
    },
  },
  "../cron/store/job-histories.ts": {
    "history-believed": {
      what: "Runs that the history shows as running are never updated.",
      find: "if (running.length === 0) return found;",
      replace: "if (running.length >= 0) return found;",
      primitive: "cron",
      seed: 132,
    },
  },
};
