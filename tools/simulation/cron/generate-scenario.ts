import type { Random } from "../../../packages/dev/testing/simulation/index.ts";

export type CronScenario = ReturnType<typeof generateScenario>;
export type CronScenarioKind = "cron" | "once";

/**
 * Upper bound on clock error while occurrences are derived. See `client-machine.ts` and the clock steps in
 * `fault-plan.ts`.
 */
export const SKEW_MS = 600_000;
const HOUR_MS = 3_600_000;

/** Picks random scenario parameters, so seeds cover different loads and durations. */
export function generateScenario(random: Random, kind: CronScenarioKind) {
  const derivesOccurrence = kind === "cron" && random.chance(0.2);
  const ttlMs = Math.ceil(random.magnitude(500, 20_000));
  const everyMs = derivesOccurrence ? HOUR_MS : Math.ceil(random.magnitude(300, 10_000));
  const lockAtMostForMs = Math.max(1000, ttlMs, Math.ceil(ttlMs * random.magnitude(1, 5)));
  return {
    kind,
    overlap: random.pick(["skip", "skip", "queue", "allow"] as const),
    whenRunning: random.pick(["skip", "wait"] as const),
    /** Whether the occurrence is derived from the schedule and machine clock instead of supplied by the platform. */
    derivesOccurrence,
    everyMs,
    // Keep derived runs short, because clocks can drift apart by 1% of elapsed time.
    occurrences: derivesOccurrence ? 8 : 60,
    ttlMs,
    lockAtMostForMs,
    lockAtLeastForMs: random.chance(0.5)
      ? Math.min(lockAtMostForMs, Math.ceil(everyMs * random.magnitude(0.1, 3)))
      : 0,
    workMs: random.magnitude(1, ttlMs),
    /** The probabilities that an attempt throws, hangs, or ignores the abort signal. */
    failChance: random.pick([0, 0, 0.1, 0.4]),
    hangChance: random.pick([0, 0, 0.02]),
    ignoreAbortChance: random.pick([0, 0.3]),
    backoff: random.chance(0.3),
    shareFailure: random.chance(0.3),
    separateClients: random.pick<readonly string[]>([[], [], ["m0", "m1"]]),
  };
}
