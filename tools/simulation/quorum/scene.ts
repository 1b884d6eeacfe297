import type { Random } from "../../../packages/dev/testing/simulation/index.ts";
import { drawCallers, drawNames, USUAL_HABITS } from "../scenes.ts";

export type QuorumScene = ReturnType<typeof drawScene>;

/** How long the faults last, and how long callers continue after them. */
export const FAULTS_MS = 25_000;
export const CALM_MS = 6000;
const MAX_TTL_MS = 40_000;
const MIN_TTL_MS = 2000;

/** The parameters of a run over a quorum. Each seed has its own, so that different loads and durations occur. */
export function drawScene(random: Random) {
  const maxTtlMs = Math.ceil(random.magnitude(MIN_TTL_MS, MAX_TTL_MS));
  // Workers ask for up to 1.5 times as much, and extend to up to three times as much.
  const ttlMs = Math.floor(maxTtlMs / random.magnitude(3, 8));
  return {
    nodes: random.pick([3, 3, 5]),
    primitive: random.pick(["mutex", "mutex", "many"] as const),
    habits: {
      ...USUAL_HABITS,
      names: drawNames(random, [1, 1, 2, 3, 8]),
      ttlMs,
      holdMs: random.magnitude(ttlMs / 30, ttlMs),
      pauseMs: random.magnitude(50, 1000),
    },
    maxTtlMs,
    nodeTimeoutMs: Math.ceil(random.magnitude(500, 2000)),
    /** Whether restarted nodes keep all acknowledged writes, and clients know that. */
    durable: random.chance(0.2),
    /** Whether the quorum is initialized. Otherwise its nodes wait before their first vote. */
    founded: random.chance(0.85),
    /** Without any faults, so that every leftover is a bug. */
    calm: random.chance(0.1),
    // Each request goes to every node, so there are fewer callers than elsewhere.
    callers: drawCallers(random, 3, 2),
    faultsMs: FAULTS_MS,
  };
}

/** How long a node does not vote after a restart, by any clock. */
export function mendMs({ maxTtlMs }: QuorumScene): number {
  return maxTtlMs * 1.02 + 1000;
}
