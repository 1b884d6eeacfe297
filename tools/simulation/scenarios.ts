import type { FaultKind, Random } from "../../packages/dev/testing/simulation/index.ts";
import type { AcquireOptions } from "../../packages/sdk/core/index.ts";

/** Caller behavior. Load and durations vary by run. */
export interface CallerBehavior {
  readonly names: readonly string[];
  readonly ttlMs: number;
  readonly holdMs: number;
  readonly pauseMs: number;
  /** The values that callers choose from. */
  readonly waitsMs: readonly number[];
  readonly lockDelaysMs: readonly number[];
  readonly permits: number;
  /** The probability of requesting a semaphore's or read/write lock's full capacity. */
  readonly exclusive: number;
  /** The probability that a caller never releases its lease. */
  readonly abandonChance: number;
  /** The probability that a caller hands its lease to another client. Clients are closed about half as often. */
  readonly handoverChance: number;
  /** The size of the value written through a guard under each lease. Default: no writes. */
  readonly writeSizeBytes?: number;
  /** Whether some waits set a low `maxRequests`. */
  readonly limitsRequests: boolean;
  /** Whether clients near the server sometimes reacquire a lock in a tight loop, ahead of waiters. */
  readonly reacquiresRapidly: boolean;
  /** Callers start operations only during the first `forMs` of every `everyMs`. Default: always. */
  readonly activePeriods?: { readonly forMs: number; readonly everyMs: number };
}

export interface Scenario {
  readonly behavior: CallerBehavior;
  /** The number of callers per client. */
  readonly callers: readonly number[];
  readonly faultsMs: number;
  /** Whether clients are Workers and Lambdas. Default false. */
  readonly serverless?: boolean;
  /** The number of servers that locks are spread across. Default: 1. */
  readonly shards?: number;
  /** Faults to exclude. */
  readonly excludedFaults?: readonly FaultKind[];
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** Long enough for clocks to reach the allowed drift within one lease. */
const MAX_TTL_MS = 30_000;

export const DEFAULT_BEHAVIOR = {
  waitsMs: [0, 300, 3000, 10_000, 60_000, Number.POSITIVE_INFINITY],
  lockDelaysMs: [...Array(19).fill(0), 200],
  permits: 5,
  exclusive: 0.25,
  abandonChance: 0.04,
  handoverChance: 0.06,
  limitsRequests: false,
  reacquiresRapidly: false,
} as const satisfies Partial<CallerBehavior>;

/**
 * Excludes data loss and clock jumps. A token may come from another shard's clock, and a shard that loses it can't know
 * how far ahead that clock was.
 */
const SHARDED = { shards: 3, excludedFaults: ["lose-data", "failover", "step-server-clock"] } as const;

/** A few clients with a few callers each, and leases that last seconds. */
function busy(random: Random): Scenario {
  const ttlMs = Math.ceil(random.magnitude(200, MAX_TTL_MS));
  const behavior = {
    ...DEFAULT_BEHAVIOR,
    names: generateNames(random, [1, 1, 2, 3, 10, 30]),
    ttlMs,
    holdMs: random.magnitude(0.5, ttlMs / 3),
    pauseMs: random.magnitude(0.5, 300),
    limitsRequests: random.chance(0.25),
    reacquiresRapidly: random.chance(0.25),
  };
  return { behavior, callers: generateCallers(random, 6, 3), faultsMs: 40_000 };
}

/** Most callers share one client and can die together. Locks have more holders than fit in their record. */
function crowd(random: Random): Scenario {
  const ttlMs = Math.ceil(random.magnitude(2000, 10_000));
  const behavior = {
    ...DEFAULT_BEHAVIOR,
    names: generateNames(random, [1, 1, 2]),
    ttlMs,
    holdMs: random.magnitude(ttlMs / 20, ttlMs / 3),
    pauseMs: random.magnitude(300, 1000),
    waitsMs: [3000, 60_000, 60_000, Number.POSITIVE_INFINITY],
    permits: random.whole(10, 16),
    exclusive: 0.03,
    handoverChance: 0.01,
  };
  return { behavior, callers: [random.whole(15, 40), ...generateCallers(random, 3, 1)], faultsMs: 25_000 };
}

/** Leases, waits, and lock-delays that outlast a key's usual TTL, with idle hours in between. */
function idle(random: Random): Scenario {
  const ttlMs = Math.ceil(random.magnitude(20_000, HOUR_MS));
  const activePeriods = { forMs: 4 * MINUTE_MS, everyMs: 3 * HOUR_MS };
  const behavior = {
    ...DEFAULT_BEHAVIOR,
    names: generateNames(random, [1, 2, 3]),
    ttlMs,
    holdMs: random.magnitude(ttlMs / 30, ttlMs / 3),
    pauseMs: random.magnitude(5000, MINUTE_MS),
    waitsMs: [0, 10_000, MINUTE_MS, 6 * MINUTE_MS],
    lockDelaysMs: [0, 0, 0, 0, 10 * MINUTE_MS, HOUR_MS],
    permits: random.pick([2, 10]),
    exclusive: 0.05,
    abandonChance: 0.3,
    activePeriods,
  };
  const callers = [random.whole(1, 14), ...generateCallers(random, 3, 2)];
  return { behavior, callers, faultsMs: 2 * activePeriods.everyMs + activePeriods.forMs };
}

/** Locks are spread across three servers that fail one at a time and have up to a minute of clock skew. */
function shards(random: Random): Scenario {
  const ttlMs = Math.ceil(random.magnitude(500, 15_000));
  const behavior = {
    ...DEFAULT_BEHAVIOR,
    names: generateNames(random, [2, 3, 6]),
    ttlMs,
    holdMs: random.magnitude(ttlMs / 30, ttlMs),
    pauseMs: random.magnitude(50, 500),
  };
  return { behavior, callers: generateCallers(random, 4, 4), faultsMs: 40_000, ...SHARDED };
}

/** Workers and Lambdas, each with one invocation at a time. */
function serverless(random: Random): Scenario {
  const ttlMs = Math.ceil(random.magnitude(1000, MAX_TTL_MS));
  const behavior = {
    ...DEFAULT_BEHAVIOR,
    names: generateNames(random, [1, 1, 2]),
    ttlMs,
    holdMs: random.magnitude(20, 400),
    pauseMs: random.magnitude(5, 300),
    abandonChance: 0.01,
    handoverChance: 0.02,
  };
  return { behavior, callers: Array(random.whole(3, 6)).fill(1), faultsMs: 60_000, serverless: true };
}

/** One client holds and renews a hundred leases concurrently, so its calls share requests and scripts. */
function bulk(random: Random): Scenario {
  const ttlMs = Math.ceil(random.magnitude(4000, 12_000));
  const behavior = {
    ...DEFAULT_BEHAVIOR,
    names: generateNames(random, [300]),
    ttlMs,
    holdMs: ttlMs,
    pauseMs: 1,
    waitsMs: [0, 3000],
    handoverChance: 0,
    ...(random.chance(0.3) && { writeSizeBytes: 50_000 }),
  };
  return {
    behavior,
    callers: [random.whole(80, 150), 1],
    faultsMs: 20_000,
    ...(random.chance(0.4) && SHARDED),
  };
}

export const SCENARIOS = { busy, crowd, idle, shards, serverless, bulk } as const;
export type ScenarioName = keyof typeof SCENARIOS;
export const SCENARIO_NAMES = Object.keys(SCENARIOS) as ScenarioName[];

export function pickScenarioName(random: Random): ScenarioName {
  const others = SCENARIO_NAMES.filter((name) => name !== "bulk");
  // Bulk runs are the slowest and have little contention.
  return random.chance(0.05) ? "bulk" : random.pick([...others, "busy", "busy"]);
}

export function generateNames(random: Random, counts: readonly number[]): string[] {
  return Array.from({ length: random.pick(counts) }, (_, i) => `n${i + 1}`);
}

export function generateCallers(random: Random, maxClients: number, maxCallers: number): number[] {
  return Array.from({ length: random.whole(2, maxClients) }, () => random.whole(1, maxCallers));
}

/** Generates random call options, excluding `signal`. */
export function generateOptions(
  behavior: CallerBehavior,
  random: Random,
): AcquireOptions & { readonly ttlMs: number } {
  const lockDelayMs = random.pick(behavior.lockDelaysMs);
  return {
    ttlMs: Math.ceil(random.between(0.5, 1.5) * behavior.ttlMs),
    waitMs: random.pick(behavior.waitsMs),
    renew: random.pick([false, false, true, { maxHoldMs: 6 * behavior.ttlMs }] as const),
    ...(random.chance(0.1) && { fair: false }),
    ...(random.chance(0.05) && { maxWaiters: random.whole(1, 3) }),
    ...(behavior.limitsRequests && random.chance(0.4) && { maxRequests: random.whole(2, 12) }),
    ...(random.chance(0.3) && { claimMs: random.pick([100, 500, 5000]) }),
    ...(lockDelayMs > 0 && { lockDelayMs }),
  };
}
