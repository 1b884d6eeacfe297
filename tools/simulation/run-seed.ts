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
import { runClients } from "./clients.ts";
import { type Code, holdfast } from "./code-under-test.ts";
import { asHistory } from "./faults-in-history.ts";
import type { Subject } from "./lock-implementation.ts";
import { type Kind, PRIMITIVE_NAMES } from "./primitives.ts";
import { createRecorder } from "./recorder.ts";
import { drawSceneName, SCENES, type Scene, type SceneName } from "./scenarios.ts";
import { shardOf } from "./shards.ts";
import { isValueKey } from "./updates.ts";

export interface RunOptions {
  readonly seed: number;
  /** Default: selected by the seed. */
  readonly primitive?: Kind;
  /** For locks on one database. Default: selected by the seed. */
  readonly scene?: SceneName;
  /** Default: all. */
  readonly faults?: readonly FaultKind[];
  /** IDs of faults to omit. */
  readonly without?: ReadonlySet<string>;
}

export interface RunResult {
  readonly seed: number;
  readonly primitive: Kind;
  readonly scene?: SceneName;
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
const REMEMBERED = 16;
/** Time allowed after the faults to clean up failed calls and notice a free lock. */
const AFTERMATH_MS = 20_000;
const MAX_EVENTS = 300_000;

export async function runSeed(sdk: Code, options: RunOptions): Promise<RunResult> {
  // On a Worker, the SDK uses a real timer to wait for an aborted request to finish. The simulated network always
  // reports completion, but on a busy machine the timer could fire first and change the run.
  const { setTimeout } = sdk.systemClock;
  sdk.systemClock.setTimeout = () => undefined;
  try {
    return await runSubject(holdfast(sdk), options);
  } finally {
    sdk.systemClock.setTimeout = setTimeout;
  }
}

async function runSubject(subject: Subject, options: RunOptions): Promise<RunResult> {
  const { seed, faults = FAULT_KINDS, without } = options;
  const random = createRandom(seed, "run");
  const { primitive, sceneName } = drawKind(options);
  const scene = SCENES[sceneName](random);
  const { habits, shards, spared = [] } = scene;
  const simulation = await startSimulation({
    seed,
    faultsMs: scene.faultsMs,
    faults: faults.filter((kind) => !spared.includes(kind)),
    // If specific faults were selected, inject all of them.
    every: faults.length < FAULT_KINDS.length,
    ...(shards && { nodes: { count: shards, mendMs: 0, sameRate: true } }),
    ...(without && { without }),
  });
  const { time, servers } = simulation;
  const recorder = createRecorder(() => time.nowMs);
  const { history, write } = recorder;
  simulation.onFault((fault) => write(inScene(fault, scene)));
  subject.watch(simulation, recorder);

  const longestMs = MAX_HOLD_TTLS * habits.ttlMs + Math.max(...habits.lockDelaysMs);
  const { until, atRest, troubles } = await runClients({
    subject,
    simulation,
    primitive,
    scene,
    recorder,
    settleMs: SETTLE_MS + longestMs,
    maxEvents: MAX_EVENTS,
  });
  // Any caller that's still waiting has waited too long.
  if (atRest()) await until(IDLE_MS + longestMs);
  const keys = servers.flatMap((server) => server.command("KEYS", "*") as string[]);
  write({ type: "end", at: time.nowMs, keys: keys.filter((key) => !isValueKey(key)).length });

  const ofHistory = checkHistory(history, {
    graceMs: AFTERMATH_MS,
    idleMs: AFTERMATH_MS,
    remembered: REMEMBERED,
    // Clients with a request limit poll rarely and let their queue entries expire instead of canceling them.
    ...(habits.sparing ? { placesEnd: subject.measures?.placesEnd ?? false } : subject.measures),
    // A shard can't count other shards' subscribers.
    ...(shards && { skipsDead: false }),
  });
  return {
    seed,
    primitive,
    scene: sceneName,
    cycles: recorder.granted,
    simulatedMs: time.nowMs,
    events: time.events,
    injected: simulation.injected,
    violations: [...ofHistory, ...recorder.violations, ...troubles()].sort((a, b) => a.at - b.at),
    history,
  };
}

function drawKind({ seed, primitive: wanted, scene }: RunOptions) {
  const random = createRandom(seed, "kind");
  const [drawn, drawnScene] = [random.pick(PRIMITIVE_NAMES), drawSceneName(random)];
  const primitive = PRIMITIVE_NAMES.find((name) => name === wanted) ?? drawn;
  const sceneName = scene ?? drawnScene;
  // Candidates wait indefinitely, so there would never be an idle hour.
  if (primitive === "election" && sceneName === "idle") return { primitive: "mutex", sceneName } as const;
  // Each call would request half of all the locks.
  if (primitive === "many" && sceneName === "bulk") return { primitive: "mutex", sceneName } as const;
  return { primitive, sceneName };
}

/** A shard's fault affects only that shard's locks. */
function inScene(fault: InjectedFault, { habits, shards }: Scene): Fault {
  const { kind, server } = fault;
  // `isolate-server` may also disconnect a client from other servers.
  if (!shards || server === undefined || kind === "isolate-server") return asHistory(fault);
  const names = habits.names.filter((name) => `redis-${shardOf(name, shards) + 1}` === server);
  return { ...asHistory(fault), names };
}
