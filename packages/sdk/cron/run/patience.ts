import { type Clock, instant, msUntil } from "../../core/clock.ts";
import type { RunOptions } from "../../core/store/store.ts";
import type { Plan } from "./plan.ts";

/** The options of a request that is of use for `leftMs` more. It is repeated for one TTL at most, within `maxRequests`. */
export function patienceFor({ ttlMs, budget }: Plan, leftMs: number): RunOptions {
  if (leftMs <= 0) return {};
  return { patienceMs: Math.min(leftMs, ttlMs), retryWhile: (attempt) => attempt < budget.waiting };
}

/** Begins the wait of a call. The returned function gives the options of a request that is sent during that wait. */
export function beginWait(clock: Clock, plan: Plan): () => RunOptions {
  const { ask, waits, waitMs } = plan;
  const mayWait = "once" in ask.task || waits.running || waits.busy;
  const end = { from: instant(clock), ms: mayWait ? waitMs : 0 };
  return () => patienceFor(plan, msUntil(clock, end));
}
