import type { Random } from "../../../packages/dev/testing/simulation/index.ts";
import { DEFAULT_BEHAVIOR, generateCallers, generateNames } from "../scenarios.ts";

export type QuorumScenario = ReturnType<typeof generateScenario>;

/** How long the faults last, and how long callers continue after them. */
export const FAULTS_MS = 25_000;
export const FAULT_FREE_MS = 6000;
const MAX_TTL_MS = 40_000;
const MIN_TTL_MS = 2000;

/** Generates a quorum run's parameters. Load and durations vary by seed. */
export function generateScenario(random: Random) {
  const maxTtlMs = Math.ceil(random.magnitude(MIN_TTL_MS, MAX_TTL_MS));
  // Workers acquire with up to 1.5 times this TTL and extend with up to 3 times.
  const ttlMs = Math.floor(maxTtlMs / random.magnitude(3, 8));
  return {
    nodes: random.pick([3, 3, 5]),
    primitive: random.pick(["mutex", "mutex", "many"] as const),
    behavior: {
      ...DEFAULT_BEHAVIOR,
      names: generateNames(random, [1, 1, 2, 3, 8]),
      ttlMs,
      holdMs: random.magnitude(ttlMs / 30, ttlMs),
      pauseMs: random.magnitude(50, 1000),
    },
    maxTtlMs,
    nodeTimeoutMs: Math.ceil(random.magnitude(500, 2000)),
    /** Whether nodes keep all acknowledged writes across restarts, and clients rely on that. */
    durable: random.chance(0.2),
    /** Whether the quorum is initialized. Otherwise its nodes wait before their first vote. */
    isInitialized: random.chance(0.85),
    /** Disables faults, so any leftover vote is a bug. */
    faultFree: random.chance(0.1),
    // Use fewer callers than other scenarios because each request goes to every node.
    callers: generateCallers(random, 3, 2),
    faultsMs: FAULTS_MS,
  };
}

/** Upper bound, on any clock, for how long a restarted node abstains from voting. */
export function maxRecoveryMs({ maxTtlMs }: QuorumScenario): number {
  return maxTtlMs * 1.02 + 1000;
}
