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
import { asHistory } from "./faults-in-history.ts";
import { type Code, holdfast } from "./holdfast.ts";
import { type Kind, PRIMITIVE_NAMES } from "./primitives.ts";
import { createRecorder } from "./recorder.ts";
import { drawSceneName, SCENES, type Scene, type SceneName } from "./scenes.ts";
import { shardOf } from "./shards.ts";
import type { Subject } from "./subject.ts";
import { isValueKey } from "./updates.ts";

export interface RunOptions {
  readonly seed: number;
  /** Default: selected by the seed. */
  readonly primitive?: Kind;
  /** For locks on one database. Default: selected by the seed. */
  readonly scene?: SceneName;
  /** Default: all. */
  readonly faults?: readonly FaultKind[];
  /** The ids of faults to leave out. */
  readonly without?: ReadonlySet<string>;
}

export interface RunResult {
  readonly seed: number;
  readonly primitive: Kind;
  readonly scene?: SceneName;
  /** Granted leases, or calls of a job's function. */
  readonly cycles: number;
  readonly simulatedMs: number;
  readonly events: number;
  readonly injected: readonly InjectedFault[];
  /** The answers of a quorum's nodes, or the results of jobs, by kind. */
  readonly answers?: Readonly<Record<string, number>>;
  readonly violations: readonly Violation[];
  /** Equal for equal runs. */
  readonly history: readonly HistoryEvent[];
}

/** The longest time until all waits end after the faults, behind abandoned holders that renew. */
const SETTLE_MS = 1_000_000;
/** After this, everything left on the server has expired. */
const IDLE_MS = 600_000;
/** Both take longer by this many usual TTLs, since leases are renewed and extended. */
const MAX_HOLD_TTLS = 10;
/** How many ended attempts of a name the server remembers. */
const REMEMBERED = 16;
/** How long the clean-up of failed calls, and noticing a free name, may take after the faults. */
const AFTERMATH_MS = 20_000;
const MAX_EVENTS = 300_000;

export async function runSeed(sdk: Code, options: RunOptions): Promise<RunResult> {
  // On a Worker, the SDK waits for the end of an aborted request with a real timer. The simulated network always reports
  // that end, but on a busy machine the timer could fire first and change the run.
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
    // Faults that were selected all happen.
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
  // Anyone who still waits now has waited for too long.
  if (atRest()) await until(IDLE_MS + longestMs);
  const keys = servers.flatMap((server) => server.command("KEYS", "*") as string[]);
  write({ type: "end", at: time.nowMs, keys: keys.filter((key) => !isValueKey(key)).length });

  const ofHistory = checkHistory(history, {
    graceMs: AFTERMATH_MS,
    idleMs: AFTERMATH_MS,
    remembered: REMEMBERED,
    // Clients that may send few requests poll rarely, and let their queue entries expire instead of cancelling them.
    ...(habits.sparing ? { placesEnd: subject.measures?.placesEnd ?? false } : subject.measures),
    // A shard cannot count the subscribers of the others.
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
  // Candidates wait without a limit, so there would be no hour without requests.
  if (primitive === "election" && sceneName === "idle") return { primitive: "mutex", sceneName } as const;
  // Each call would ask for half of all names.
  if (primitive === "many" && sceneName === "bulk") return { primitive: "mutex", sceneName } as const;
  return { primitive, sceneName };
}

/** The fault of one shard concerns only its names. */
function inScene(fault: InjectedFault, { habits, shards }: Scene): Fault {
  const { kind, server } = fault;
  // This one may cut a client off from further servers.
  if (!shards || server === undefined || kind === "isolate-server") return asHistory(fault);
  const names = habits.names.filter((name) => `redis-${shardOf(name, shards) + 1}` === server);
  return { ...asHistory(fault), names };
}
