import type { CheckOptions, HistoryEvent, Violation } from "../../packages/dev/testing/history/index.ts";
import type {
  Machine,
  Random,
  SimulatedClient,
  Simulation,
  VirtualTime,
} from "../../packages/dev/testing/simulation/index.ts";
import type { Choice, PrimitiveName } from "./primitives.ts";
import type { ClientRecorder, Recorder } from "./recorder.ts";
import { type Habits, work } from "./worker.ts";

/** Everything that a run with clients consists of. */
export interface Course {
  readonly subject: Subject;
  readonly simulation: Simulation;
  readonly primitive: PrimitiveName;
  readonly habits: Habits;
  readonly recorder: Recorder;
  readonly faultsMs: number;
  /** How long callers continue after the faults. */
  readonly calmMs?: number;
  /** The longest time until all waits end after that. */
  readonly settleMs: number;
  /** A run with more events is stopped, and fails. */
  readonly mostEvents: number;
  /** The most clients in a run, and callers per client. */
  readonly most?: { readonly clients: number; readonly callers: number };
}

/** Clients work under faults, and then come to rest. */
export async function runClients(course: Course) {
  const { subject, simulation, primitive, habits, recorder, faultsMs, calmMs, settleMs, mostEvents } = course;
  const { clients, callers } = course.most ?? { clients: 6, callers: 3 };
  const { time } = simulation;
  const random = simulation.random("clients");
  let working = true;
  /** Errors that no fault explains. */
  const unexpected: unknown[] = [];
  /** Callers that have not finished. */
  const open = new Map<string, Machine>();
  for (const name of "defghijk".slice(0, random.whole(2, clients))) {
    const client = simulation.addClient(name, { near: habits.hasty });
    const record = recorder.client(name, client.machine);
    const choose = subject.connect({ client, primitive, random, record });
    for (let caller = 1; caller <= random.whole(1, callers); caller++) {
      const id = `${name}.${caller}`;
      open.set(id, client.machine);
      work({ client, choose, habits, random: simulation.random(id), record, done: () => !working })
        .catch((error) => unexpected.push(error))
        .finally(() => open.delete(id));
    }
  }
  const atRest = () => [...open.values()].every(({ state }) => state === "dead");

  const { until, troubles } = limited(time, mostEvents);
  await until(faultsMs);
  simulation.heal();
  recorder.write({ type: "quiet", at: time.nowMs });
  if (calmMs !== undefined) await until(calmMs);
  working = false;
  await until(settleMs, atRest);
  return { until, atRest, troubles: () => troubles(unexpected) };
}

/** Advances the time of a run that has a limit of events, and reports what went wrong with the run itself. */
export function limited(time: VirtualTime, mostEvents: number) {
  const overload = () => time.events > mostEvents;
  const trouble = (text: string): Violation => ({ promise: "run", at: time.nowMs, ops: [], text });
  return {
    until: (ms: number, done = () => false) => time.advance(ms, () => done() || overload()),
    troubles: (errors: readonly unknown[]) => [
      ...errors.map((error) => trouble(`a client failed and no fault explains it: ${String(error)}`)),
      ...(overload() ? [trouble(`${mostEvents} events were not enough to finish the run`)] : []),
    ],
  };
}

/** The lock that a run tests. */
export interface Subject {
  /** How long calls may take to end after the faults. Default: the limit for ours. */
  readonly settleMs?: number;
  /** Settings of its checks, beside those of every lock. */
  readonly measures?: CheckOptions;
  /** Creates a client's library, which all callers of the client share. */
  connect(joining: Joining): Chooser;
  /** Records the server's state of each name after every change. */
  watch(simulation: Simulation, write: (event: HistoryEvent) => void): void;
}

export interface Joining {
  readonly client: SimulatedClient;
  readonly primitive: PrimitiveName;
  /** Random numbers for the client's settings. */
  readonly random: Random;
  readonly record: ClientRecorder;
}

/** Selects a caller's next request at random. */
export type Chooser = (names: readonly string[], random: Random) => Choice;
