import type { Violation } from "../../packages/dev/testing/history/index.ts";
import type { Machine, Simulation, VirtualTime } from "../../packages/dev/testing/simulation/index.ts";
import { runWorkload } from "./caller-workload.ts";
import type { Recorder } from "./history-recorder.ts";
import type { LockImplementation } from "./lock-implementation.ts";
import type { PrimitiveName } from "./requests-by-lock-kind.ts";
import type { Scenario } from "./scenarios.ts";
import type { Caller, Process } from "./simulated-caller.ts";

export interface RunClientsOptions {
  readonly implementation: LockImplementation;
  readonly simulation: Simulation;
  readonly primitive: PrimitiveName;
  readonly scene: Scenario;
  readonly recorder: Recorder;
  /** How long callers continue after fault injection stops. */
  readonly faultFreeMs?: number;
  /** Time allowed for remaining waits to finish after `faultFreeMs`. */
  readonly settleMs: number;
  /** The run stops and fails beyond this many events. */
  readonly maxEvents: number;
}

/** Ends fast-paced runs early, because a new seed finds more bugs than continuing would. */
const MAX_LEASES = 600;

/** Runs clients under fault injection, then waits until they're idle. */
export async function runClients(options: RunClientsOptions) {
  const {
    implementation,
    simulation,
    primitive,
    scene: scenario,
    recorder,
    faultFreeMs,
    settleMs,
    maxEvents,
  } = options;
  const { behavior } = scenario;
  const { time } = simulation;
  const random = simulation.random("clients");
  let isRunning = true;
  const done = () => !isRunning || recorder.granted >= MAX_LEASES;
  /** Errors that no fault explains. */
  const unexpectedErrors: unknown[] = [];
  /** Unfinished tasks. */
  const pendingTasks = new Set<{ readonly machine: Machine }>();
  const isIdle = () => [...pendingTasks].every(({ machine }) => machine.state === "dead");

  const spawn: Caller["spawn"] = ({ client: { machine } }, task) => {
    const entry = { machine };
    pendingTasks.add(entry);
    machine.deliver(() => {
      task()
        .catch((error) => unexpectedErrors.push(error))
        .finally(() => pendingTasks.delete(entry));
    });
  };

  const processes = scenario.callers.map((_, i): Process => {
    const name = "defghijk".charAt(i);
    const platform = scenario.serverless ? random.pick(["worker", "lambda"] as const) : "server";
    const client = simulation.addClient(name, { near: behavior.reacquiresRapidly, platform });
    const record = recorder.client(name, client.machine);
    return { client, record, library: implementation.connect({ client, primitive, random, record }) };
  });
  for (const [i, process] of processes.entries()) {
    const peers = processes.filter((other) => other !== process);
    const shared = { ...process, behavior, time, peers, spawn, done };
    for (let caller = 1; caller <= (scenario.callers[i] ?? 0); caller++)
      spawn(process, () =>
        runWorkload({ ...shared, random: simulation.random(`${process.client.name}.${caller}`) }),
      );
  }

  const { until, runViolations } = withEventLimit(time, maxEvents);
  await until(scenario.faultsMs);
  simulation.heal();
  recorder.write({ type: "quiet", at: time.nowMs });
  if (faultFreeMs !== undefined) await until(faultFreeMs);
  isRunning = false;
  await until(settleMs, isIdle);
  return { until, isIdle, runViolations: () => runViolations(unexpectedErrors) };
}

/** Advances simulated time within an event limit, and reports failures of the run itself. */
export function withEventLimit(time: VirtualTime, maxEvents: number) {
  const isOverLimit = () => time.events > maxEvents;
  const runViolation = (text: string): Violation => ({ promise: "run", at: time.nowMs, ops: [], text });
  return {
    until: (ms: number, done = () => false) => time.advance(ms, () => done() || isOverLimit()),
    runViolations: (errors: readonly unknown[]) => [
      ...errors.map((error) => runViolation(`a client failed and no fault explains it: ${String(error)}`)),
      ...(isOverLimit() ? [runViolation(`${maxEvents} events were not enough to finish the run`)] : []),
    ],
  };
}
