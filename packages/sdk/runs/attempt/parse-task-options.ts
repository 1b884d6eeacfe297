import { LIMITS } from "../../core/argument-limits.ts";
import { checkMs, checkSignal, checkWhole } from "../../core/validate-arguments.ts";
import { taskLock } from "../commands/redis-key-names.ts";
import type { Task } from "../commands/task-commands.ts";
import { DAY_MS, HOUR_MS, TASK_LIMITS } from "../limits-and-validation.ts";
import { maxHoldWithinBudget, splitRequestBudget, ttlWithinBudget } from "./allocate-max-requests.ts";
import type { TaskPlan } from "./task-plan.ts";

const DEFAULT_RESULT_LENGTH = 8192;
const MAX_RESULT_LENGTH = 1_000_000;

/** Options shared by `cron.run` and `once`. */
export interface CommonOptions {
  /**
   * Maximum time a call can hold the lock, including retries. After that, `run.signal` aborts and other calls can run.
   * Range: 1,000 to 86,400,000 ms (24 h). Default: 24 hours. With `maxRequests`, the default is as long as the renewals
   * last, and at least an hour. If you don't set it, a job's run is overdue after an hour.
   */
  readonly lockAtMostForMs?: number;
  /**
   * How long a crashed call blocks other calls. The lease is renewed while the function runs. Range: 100 ms to
   * `lockAtMostForMs`. Default: 30,000, or `lockAtMostForMs` if that's shorter.
   */
  readonly ttlMs?: number;
  /**
   * How long the function has to finish after a lost lease aborts `run.signal`. If it takes longer, the call rejects.
   * Range: 0 to 86,400,000 ms. Default: 5,000.
   */
  readonly graceMs?: number;
  /**
   * Maximum result length to store, in JSON characters. Range: 0 to 1,000,000. Default: 8,192 for a job, 1,000,000 for
   * `once`.
   */
  readonly maxResultLength?: number;
  /**
   * Maximum requests per call, for platforms that limit them. To fit, the call spreads polls over `waitMs`, raises
   * `ttlMs` (unless you set it) to renew less often, and makes fewer `backoff` retries. Script loads and retries of
   * failed requests don't count. Range: 21 to 1,000,000. Default: unlimited.
   */
  readonly maxRequests?: number;
  /** Cancels a wait, rejecting with the signal's reason, and aborts `run.signal`. */
  readonly signal?: AbortSignal;
}

export const COMMON_OPTIONS: readonly (keyof CommonOptions)[] = [
  "lockAtMostForMs",
  "ttlMs",
  "graceMs",
  "maxResultLength",
  "maxRequests",
  "signal",
];

const MIN_TTL_MS = 100;
const DEFAULT_TTL_MS = 30_000;
const DEFAULT_GRACE_MS = 5000;

/**
 * Validates the options that jobs share with `once`. The remaining plan fields get the values `once` uses.
 *
 * @param usualRunMs - How long a run is expected to take if the caller sets no limit.
 */
export function parseTaskPlan(
  task: Task,
  options: CommonOptions & { keepForMs: number; waitMs?: number; lockAtLeastForMs?: number },
  minRetentionMs: number,
  usualRunMs: number = HOUR_MS,
): TaskPlan {
  const { lockAtMostForMs: chosenLimitMs, lockAtLeastForMs = 0, keepForMs, signal } = options;
  const maxLimitMs = chosenLimitMs === undefined ? DAY_MS : chosenLimitMs;
  checkMs("lockAtMostForMs", maxLimitMs, TASK_LIMITS.lockAtMostForMs.min, DAY_MS);
  const budget = splitRequestBudget(options.maxRequests);
  const { graceMs = DEFAULT_GRACE_MS, maxResultLength = DEFAULT_RESULT_LENGTH } = options;
  const maxLimitHint = " (at most lockAtMostForMs)";
  checkSignal(signal);
  if (options.ttlMs !== undefined) checkMs("ttlMs", options.ttlMs, MIN_TTL_MS, maxLimitMs, maxLimitHint);
  checkMs("lockAtLeastForMs", lockAtLeastForMs, 0, maxLimitMs, maxLimitHint);
  const expectedRunMs = chosenLimitMs ?? Math.max(usualRunMs, lockAtLeastForMs);
  const { waitMs = expectedRunMs } = options;
  const ttlMs = ttlWithinBudget(budget, expectedRunMs, options.ttlMs, DEFAULT_TTL_MS);
  const lockAtMostForMs = chosenLimitMs ?? Math.min(maxHoldWithinBudget(budget, ttlMs), DAY_MS);
  return {
    params: {
      task,
      lock: "task",
      attempts: 0,
      lockAtMostForMs,
      lockAtLeastForMs,
      keepForMs: checkMs("keepForMs", keepForMs, minRetentionMs, TASK_LIMITS.keepForMs.max),
      scheduledAt: null,
      schedule: null,
      timeZone: null,
      metadata: null,
      fingerprint: "",
    },
    lockName: taskLock(task),
    ttlMs,
    isTtlDefault: options.ttlMs === undefined && options.maxRequests === undefined,
    expectedRunMs,
    overdueAfterMs: chosenLimitMs === undefined ? Math.max(expectedRunMs, HOUR_MS) : undefined,
    budget,
    graceMs: checkMs("graceMs", graceMs, 0, DAY_MS),
    waitMs: checkMs("waitMs", waitMs, LIMITS.waitMs.min, LIMITS.waitMs.max),
    waits: { running: true, busy: true },
    maxCallAttempts: 1,
    backoff: undefined,
    maxResultLength: checkWhole("maxResultLength", maxResultLength, 0, MAX_RESULT_LENGTH),
    signal,
    callerSignal: signal,
  };
}
