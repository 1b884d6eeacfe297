import { checkHistory, type HistoryEvent, type Violation } from "../../packages/dev/testing/history/index.ts";
import {
  createRandom,
  type FaultKind,
  type InjectedFault,
  startSimulation,
} from "../../packages/dev/testing/simulation/index.ts";
import { runClients, type Subject } from "./clients.ts";
import { asHistory } from "./faults-in-history.ts";
import { type Code, holdfast } from "./holdfast.ts";
import { type Kind, PRIMITIVE_NAMES } from "./primitives.ts";
import { createRecorder } from "./recorder.ts";
import type { RivalName } from "./rivals/index.ts";
import type { Habits } from "./worker.ts";

export interface RunOptions {
  readonly seed: number;
  /** Another lock. Default: ours. */
  readonly subject?: RivalName;
  /** Default: selected by the seed. */
  readonly primitive?: Kind;
  /** Default: all. */
  readonly faults?: readonly FaultKind[];
  /** The ids of faults to leave out. */
  readonly without?: ReadonlySet<string>;
}

export interface RunResult {
  readonly seed: number;
  readonly primitive: Kind;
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

const FAULTS_MS = 40_000;
/** The longest time until all waits end after the faults, behind abandoned holders that renew. */
const SETTLE_MS = 1_000_000;
/** After this, everything left on the server has expired. */
const IDLE_MS = 600_000;
/** How many ended attempts of a name the server remembers: see `record.lua`. */
const REMEMBERED = 16;
/** How long the clean-up of failed calls, and noticing a free name, may take after the faults. */
const AFTERMATH_MS = 20_000;
const MOST_EVENTS = 100_000;

export function runSeed(sdk: Code, options: RunOptions): Promise<RunResult> {
  return runSubject(holdfast(sdk), options);
}

/** The same for any lock under test. */
export async function runSubject(subject: Subject, options: RunOptions): Promise<RunResult> {
  const { seed, faults, without } = options;
  const random = createRandom(seed, "run");
  const drawn = random.pick(PRIMITIVE_NAMES);
  const primitive = PRIMITIVE_NAMES.find((name) => name === options.primitive) ?? drawn;
  const simulation = await startSimulation({
    seed,
    faultsMs: FAULTS_MS,
    ...(faults && { faults }),
    ...(without && { without }),
  });
  const { time, server } = simulation;
  const recorder = createRecorder(() => time.nowMs);
  const { history, write } = recorder;
  simulation.onFault((fault) => write(asHistory(fault)));
  const habits = drawHabits(random);
  subject.watch(simulation, write);

  const { until, atRest, troubles } = await runClients({
    subject,
    simulation,
    primitive,
    habits,
    recorder,
    faultsMs: FAULTS_MS,
    settleMs: subject.settleMs ?? SETTLE_MS,
    mostEvents: MOST_EVENTS,
  });
  // Anyone who still waits now has waited for too long.
  if (atRest()) await until(IDLE_MS);
  write({ type: "end", at: time.nowMs, keys: (server.command("KEYS", "*") as string[]).length });

  const violations: Violation[] = [
    ...checkHistory(history, {
      graceMs: AFTERMATH_MS,
      idleMs: AFTERMATH_MS,
      remembered: REMEMBERED,
      // Clients that may send few requests poll rarely.
      ...(!habits.sparing && subject.measures),
    }),
    ...troubles(),
  ];
  return {
    seed,
    primitive,
    cycles: recorder.granted,
    simulatedMs: time.nowMs,
    events: time.events,
    injected: simulation.injected,
    violations,
    history,
  };
}

/** Long enough for clocks to reach the allowed drift within one lease. */
const LONGEST_TTL_MS = 30_000;

function drawHabits(random: ReturnType<typeof createRandom>): Habits {
  const ttlMs = Math.ceil(random.magnitude(200, LONGEST_TTL_MS));
  return {
    names: Array.from({ length: random.pick([1, 1, 2, 3, 10, 30]) }, (_, i) => `n${i + 1}`),
    ttlMs,
    holdMs: random.magnitude(0.5, ttlMs / 3),
    pauseMs: random.magnitude(0.5, 300),
    sparing: random.chance(0.25),
    hasty: random.chance(0.25),
  };
}
