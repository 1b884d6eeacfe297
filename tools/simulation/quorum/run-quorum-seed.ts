import type { HistoryEvent } from "../../../packages/dev/testing/history/index.ts";
import {
  createRandom,
  FAULT_KINDS,
  type FaultKind,
  type InjectedFault,
  type SimulatedServer,
  startSimulation,
} from "../../../packages/dev/testing/simulation/index.ts";
import type { Store } from "../../../packages/sdk/core/index.ts";
import { runClients } from "../clients.ts";
import { type Code, NAMESPACE } from "../code-under-test.ts";
import { asHistory } from "../faults-in-history.ts";
import { createRecorder, type Recorder } from "../recorder.ts";
import type { RunOptions, RunResult } from "../run-seed.ts";
import { checkQuorum, watchGrants, watchLeftovers } from "./checks.ts";
import { finale } from "./final-phase.ts";
import { overQuorum } from "./lock-implementation.ts";
import { createResource } from "./resource.ts";
import { CALM_MS, drawScene, FAULTS_MS, mendMs } from "./scenario.ts";

/** Maximum time for all waits to finish after the faults, even behind abandoned holders that keep renewing. */
const SETTLE_MS = 1_500_000;
/** How often to check for leftover votes, and how long after the faults to start. */
const LOOK_EVERY_MS = 500;
const CALMING_MS = 1000;
const MAX_EVENTS = 400_000;
/** A node's clock jump affects all leases granted before it. */
const UNSOUND: FaultKind = "step-server-clock";
const FORGETTING: ReadonlySet<FaultKind> = new Set(["lose-data", "failover"]);

/** Runs and checks one seed against a quorum, where only a minority of servers fails at a time. */
export async function runQuorumSeed(sdk: Code, options: RunOptions): Promise<RunResult> {
  const { seed, without } = options;
  const random = createRandom(seed, "quorum");
  const scene = drawScene(random);
  const { primitive, habits, maxTtlMs } = scene;
  const wanted = (options.faults ?? FAULT_KINDS).filter(
    (kind) => !scene.calm && !(scene.durable && FORGETTING.has(kind)),
  );
  const simulation = await startSimulation({
    seed,
    faultsMs: FAULTS_MS,
    faults: wanted,
    // Rare bugs need multiple fault types together. If specific types were selected, inject all of them.
    every: (options.faults ?? FAULT_KINDS).length < FAULT_KINDS.length,
    nodes: { count: scene.nodes, mendMs: mendMs(scene) },
    ...(without && { without }),
  });
  const { time, servers } = simulation;
  if (scene.founded) await sdk.foundQuorum(servers.map(directStore), { namespace: NAMESPACE });

  const leftovers = watchLeftovers(simulation, habits.names);
  const calmFrom = wanted.length > 0 ? FAULTS_MS + CALMING_MS : 0;
  const checkGrant = watchGrants(simulation, calmFrom, (...found) => plain.report(...found));
  const plain: Recorder = createRecorder(
    () => time.nowMs,
    (event) => {
      leftovers.hear(event);
      checkGrant(event);
    },
  );
  const { history, write } = plain;
  simulation.onFault((fault) => write(inHistory(fault, maxTtlMs)));
  const resource = createResource(time, habits.holdMs, write);
  const recorder: Recorder = {
    ...plain,
    client: (name, machine) =>
      resource.writtenBy(machine, plain.client(name, machine), simulation.random(`writes ${name}`)),
  };
  const answers: Record<string, number> = {};
  const subject = overQuorum(sdk, scene, (vote) => {
    answers[vote] = (answers[vote] ?? 0) + 1;
  });

  for (let at = calmFrom; at < FAULTS_MS + CALM_MS; at += LOOK_EVERY_MS) leftovers.lookAt(at, calmFrom);
  const { until, troubles } = await runClients({
    subject,
    simulation,
    primitive,
    scene,
    recorder,
    calmMs: CALM_MS,
    settleMs: SETTLE_MS,
    maxEvents: MAX_EVENTS,
  });
  const simulatedMs = time.nowMs;
  const lastly = await finale({
    simulation,
    scene,
    until,
    connect: (client) => subject.locks({ client, random: simulation.random(client.name) }),
  });

  return {
    seed,
    primitive,
    answers,
    cycles: plain.granted,
    simulatedMs,
    events: time.events,
    injected: simulation.injected,
    violations: [
      ...checkQuorum(history),
      ...plain.violations,
      ...leftovers.violations,
      ...lastly,
      ...troubles(),
    ].sort((a, b) => a.at - b.at),
    history,
  };
}

/** Bypasses the simulated network, for setup before any client starts. */
function directStore(server: SimulatedServer): Store {
  return {
    async run(script, keys, args) {
      const reply = server.command("EVAL", script.source, String(keys.length), ...keys, ...args);
      if (reply instanceof Error) throw reply;
      return reply as never;
    },
  };
}

/** Faults in a minority of nodes never excuse a violation, except for clock jumps. */
function inHistory(fault: InjectedFault, maxTtlMs: number): HistoryEvent {
  const { server, kind, untilMs, atMs } = fault;
  const event = asHistory(fault);
  if (server === undefined) return event;
  if (kind !== UNSOUND) return { ...event, breaks: "nothing" };
  return { ...event, breaks: "exclusion", until: (untilMs ?? atMs) + maxTtlMs };
}
