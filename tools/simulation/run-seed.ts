import {
  checkHistory,
  type Fault,
  type HistoryEvent,
  type Violation,
} from "../../packages/dev/testing/history/index.ts";
import {
  createRandom,
  FAULT_KINDS,
  type FaultKind,
  type InjectedFault,
  startSimulation,
} from "../../packages/dev/testing/simulation/index.ts";
import { type CodeUnderTest, holdfast } from "./code-under-test.ts";
import { toHistoryFault } from "./fault-to-history-event.ts";
import { createRecorder } from "./history-recorder.ts";
import type { LockImplementation } from "./lock-implementation.ts";
import { PRIMITIVE_NAMES, type SimulationKind } from "./requests-by-lock-kind.ts";
import { runClients } from "./run-clients.ts";
import { pickScenarioName, SCENARIOS, type Scenario, type ScenarioName } from "./scenarios.ts";
import { shardOf } from "./sharded-store.ts";
import { isValueKey } from "./update-workload.ts";

export interface RunOptions {
  readonly seed: number;
  /** Default: selected by the seed. */
  readonly primitive?: SimulationKind;
  /** For locks on one database. Default: selected by the seed. */
  readonly scene?: ScenarioName;
  /** Default: all. */
  readonly faults?: readonly FaultKind[];
  /** IDs of faults to omit. */
  readonly without?: ReadonlySet<string>;
}

export interface RunResult {
  readonly seed: number;
  readonly primitive: SimulationKind;
  readonly scene?: ScenarioName;
  /** The number of leases granted or job executions. */
  readonly cycles: number;
  readonly simulatedMs: number;
  readonly events: number;
  readonly injected: readonly InjectedFault[];
  /** Counts of quorum node responses or job results, by type. */
  readonly answers?: Readonly<Record<string, number>>;
  readonly violations: readonly Violation[];
  /** Identical for identical runs. */
  readonly history: readonly HistoryEvent[];
}

/** Maximum time for all waits to finish after the faults, even behind abandoned holders that keep renewing. */
const SETTLE_MS = 1_000_000;
/** Long enough for everything left on the server to expire. */
const IDLE_MS = 600_000;
/** Both limits above grow by this many typical TTLs, because leases are renewed and extended. */
const MAX_HOLD_TTLS = 10;
/** How many finished attempts the server tracks per lock. */
const TRACKED_ATTEMPTS = 16;
/** Time allowed after the faults to clean up failed calls and notice a free lock. */
const AFTERMATH_MS = 20_000;
const MAX_EVENTS = 300_000;

export async function runSeed(sdk: CodeUnderTest, options: RunOptions): Promise<RunResult> {
  // On a Worker, the SDK uses a real timer to wait for an aborted request to finish. The simulated network always
  // reports completion, but on a busy machine the timer could fire first and change the run.
  const { setTimeout } = sdk.systemClock;
  sdk.systemClock.setTimeout = () => undefined;
  try {
    return await runImplementation(holdfast(sdk), options);
  } finally {
    sdk.systemClock.setTimeout = setTimeout;
  }
}

async function runImplementation(
  implementation: LockImplementation,
  options: RunOptions,
): Promise<RunResult> {
  const { seed, faults = FAULT_KINDS, without } = options;
  const random = createRandom(seed, "run");
  const { primitive, scenarioName } = pickKind(options);
  const scenario = SCENARIOS[scenarioName](random);
  const { behavior, shards, excludedFaults = [] } = scenario;
  const simulation = await startSimulation({
    seed,
    faultsMs: scenario.faultsMs,
    faults: faults.filter((kind) => !excludedFaults.includes(kind)),
    // If specific faults were selected, inject all of them.
    every: faults.length < FAULT_KINDS.length,
    ...(shards && { nodes: { count: shards, mendMs: 0, sameRate: true } }),
    ...(without && { without }),
  });
  const { time, servers } = simulation;
  const recorder = createRecorder(() => time.nowMs);
  const { history, write } = recorder;
  simulation.onFault((fault) => write(scopeFaultToShard(fault, scenario)));
  implementation.watch(simulation, recorder);

  const maxLeaseMs = MAX_HOLD_TTLS * behavior.ttlMs + Math.max(...behavior.lockDelaysMs);
  const { until, isIdle, runViolations } = await runClients({
    implementation,
    simulation,
    primitive,
    scene: scenario,
    recorder,
    settleMs: SETTLE_MS + maxLeaseMs,
    maxEvents: MAX_EVENTS,
  });
  // Any caller that's still waiting has waited too long.
  if (isIdle()) await until(IDLE_MS + maxLeaseMs);
  const keys = servers.flatMap((server) => server.command("KEYS", "*") as string[]);
  write({ type: "end", at: time.nowMs, keys: keys.filter((key) => !isValueKey(key)).length });

  const historyViolations = checkHistory(history, {
    graceMs: AFTERMATH_MS,
    idleMs: AFTERMATH_MS,
    remembered: TRACKED_ATTEMPTS,
    // Clients with a request limit poll rarely and let their queue entries expire instead of canceling them.
    ...(behavior.limitsRequests
      ? { placesEnd: implementation.checkOptions?.placesEnd ?? false }
      : implementation.checkOptions),
    // A shard can't count other shards' subscribers.
    ...(shards && { skipsDead: false }),
  });
  return {
    seed,
    primitive,
    scene: scenarioName,
    cycles: recorder.granted,
    simulatedMs: time.nowMs,
    events: time.events,
    injected: simulation.injected,
    violations: [...historyViolations, ...recorder.violations, ...runViolations()].sort(
      (a, b) => a.at - b.at,
    ),
    history,
  };
}

function pickKind({ seed, primitive: requestedKind, scene }: RunOptions) {
  const random = createRandom(seed, "kind");
  const [randomPrimitive, randomScenario] = [random.pick(PRIMITIVE_NAMES), pickScenarioName(random)];
  const primitive = PRIMITIVE_NAMES.find((name) => name === requestedKind) ?? randomPrimitive;
  const scenarioName = scene ?? randomScenario;
  // Candidates wait indefinitely, so there would never be an idle hour.
  if (primitive === "election" && scenarioName === "idle")
    return { primitive: "mutex", scenarioName } as const;
  // Each call would request half of all the locks.
  if (primitive === "many" && scenarioName === "bulk") return { primitive: "mutex", scenarioName } as const;
  return { primitive, scenarioName };
}

/** A shard's fault affects only that shard's locks. */
function scopeFaultToShard(fault: InjectedFault, { behavior, shards }: Scenario): Fault {
  const { kind, server } = fault;
  // `isolate-server` may also disconnect a client from other servers.
  if (!shards || server === undefined || kind === "isolate-server") return toHistoryFault(fault);
  const names = behavior.names.filter((name) => `redis-${shardOf(name, shards) + 1}` === server);
  return { ...toHistoryFault(fault), names };
}
