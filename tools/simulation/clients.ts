import type { Violation } from "../../packages/dev/testing/history/index.ts";
import type { Machine, Simulation, VirtualTime } from "../../packages/dev/testing/simulation/index.ts";
import type { Caller, Process } from "./caller.ts";
import type { Subject } from "./lock-implementation.ts";
import type { PrimitiveName } from "./primitives.ts";
import type { Recorder } from "./recorder.ts";
import type { Scene } from "./scenarios.ts";
import { work } from "./workload.ts";

export interface Course {
  readonly subject: Subject;
  readonly simulation: Simulation;
  readonly primitive: PrimitiveName;
  readonly scene: Scene;
  readonly recorder: Recorder;
  /** How long callers continue after fault injection stops. */
  readonly calmMs?: number;
  /** Time allowed for remaining waits to finish after `calmMs`. */
  readonly settleMs: number;
  /** The run stops and fails beyond this many events. */
  readonly maxEvents: number;
}

/** Ends fast-paced runs early, because a new seed finds more bugs than continuing would. */
const MAX_LEASES = 600;

/** Runs clients under fault injection, then waits until they're idle. */
export async function runClients(course: Course) {
  const { subject, simulation, primitive, scene, recorder, calmMs, settleMs, maxEvents } = course;
  const { habits } = scene;
  const { time } = simulation;
  const random = simulation.random("clients");
  let working = true;
  const done = () => !working || recorder.granted >= MAX_LEASES;
  /** Errors that no fault explains. */
  const unexpected: unknown[] = [];
  /** Unfinished tasks. */
  const open = new Set<{ readonly machine: Machine }>();
  const atRest = () => [...open].every(({ machine }) => machine.state === "dead");

  const spawn: Caller["spawn"] = ({ client: { machine } }, task) => {
    const running = { machine };
    open.add(running);
    machine.deliver(() => {
      task()
        .catch((error) => unexpected.push(error))
        .finally(() => open.delete(running));
    });
  };

  const processes = scene.callers.map((_, i): Process => {
    const name = "defghijk".charAt(i);
    const platform = scene.serverless ? random.pick(["worker", "lambda"] as const) : "server";
    const client = simulation.addClient(name, { near: habits.hasty, platform });
    const record = recorder.client(name, client.machine);
    return { client, record, library: subject.connect({ client, primitive, random, record }) };
  });
  for (const [i, process] of processes.entries()) {
    const peers = processes.filter((other) => other !== process);
    const shared = { ...process, habits, time, peers, spawn, done };
    for (let caller = 1; caller <= (scene.callers[i] ?? 0); caller++)
      spawn(process, () =>
        work({ ...shared, random: simulation.random(`${process.client.name}.${caller}`) }),
      );
  }

  const { until, troubles } = limited(time, maxEvents);
  await until(scene.faultsMs);
  simulation.heal();
  recorder.write({ type: "quiet", at: time.nowMs });
  if (calmMs !== undefined) await until(calmMs);
  working = false;
  await until(settleMs, atRest);
  return { until, atRest, troubles: () => troubles(unexpected) };
}

/** Advances simulated time within an event limit, and reports failures of the run itself. */
export function limited(time: VirtualTime, maxEvents: number) {
  const overload = () => time.events > maxEvents;
  const trouble = (text: string): Violation => ({ promise: "run", at: time.nowMs, ops: [], text });
  return {
    until: (ms: number, done = () => false) => time.advance(ms, () => done() || overload()),
    troubles: (errors: readonly unknown[]) => [
      ...errors.map((error) => trouble(`a client failed and no fault explains it: ${String(error)}`)),
      ...(overload() ? [trouble(`${maxEvents} events were not enough to finish the run`)] : []),
    ],
  };
}
