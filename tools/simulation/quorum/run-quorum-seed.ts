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
import { type CodeUnderTest, NAMESPACE } from "../code-under-test.ts";
import { toHistoryFault } from "../fault-to-history-event.ts";
import { createRecorder, type Recorder } from "../history-recorder.ts";
import { runClients } from "../run-clients.ts";
import type { RunOptions, RunResult } from "../run-seed.ts";
import { createResource } from "./fenced-resource.ts";
import { FAULT_FREE_MS, FAULTS_MS, generateScenario, maxRecoveryMs } from "./generate-scenario.ts";
import { checkQuorum, watchGrants, watchLeftovers } from "./history-checks.ts";
import { createQuorumImplementation } from "./lock-implementation.ts";
import { runFinalPhase } from "./post-fault-checks.ts";

/** Maximum time for all waits to finish after the faults, even behind abandoned holders that keep renewing. */
const SETTLE_MS = 1_500_000;
/** How often to check for leftover votes, and how long after the faults to start. */
const CHECK_INTERVAL_MS = 500;
const CHECK_START_DELAY_MS = 1000;
const MAX_EVENTS = 400_000;
/** A node's clock jump affects all leases granted before it. */
const EXCLUSION_BREAKING_FAULT: FaultKind = "step-server-clock";
const DATA_LOSS_FAULTS: ReadonlySet<FaultKind> = new Set(["lose-data", "failover"]);

/** Runs and checks one seed against a quorum, where only a minority of servers fails at a time. */
export async function runQuorumSeed(sdk: CodeUnderTest, options: RunOptions): Promise<RunResult> {
  const { seed, without } = options;
  const random = createRandom(seed, "quorum");
  const scenario = generateScenario(random);
  const { primitive, behavior, maxTtlMs } = scenario;
  const enabledFaults = (options.faults ?? FAULT_KINDS).filter(
    (kind) => !scenario.faultFree && !(scenario.durable && DATA_LOSS_FAULTS.has(kind)),
  );
  const simulation = await startSimulation({
    seed,
    faultsMs: FAULTS_MS,
    faults: enabledFaults,
    // Rare bugs need multiple fault types together. If specific types were selected, inject all of them.
    every: (options.faults ?? FAULT_KINDS).length < FAULT_KINDS.length,
    nodes: { count: scenario.nodes, mendMs: maxRecoveryMs(scenario) },
    ...(without && { without }),
  });
  const { time, servers } = simulation;
  if (scenario.isInitialized) await sdk.foundQuorum(servers.map(directStore), { namespace: NAMESPACE });

  const leftovers = watchLeftovers(simulation, behavior.names);
  const faultFreeFromMs = enabledFaults.length > 0 ? FAULTS_MS + CHECK_START_DELAY_MS : 0;
  const checkGrant = watchGrants(simulation, faultFreeFromMs, (...args) => baseRecorder.report(...args));
  const baseRecorder: Recorder = createRecorder(
    () => time.nowMs,
    (event) => {
      leftovers.onEvent(event);
      checkGrant(event);
    },
  );
  const { history, write } = baseRecorder;
  simulation.onFault((fault) => write(toHistoryEvent(fault, maxTtlMs)));
  const resource = createResource(time, behavior.holdMs, write);
  const recorder: Recorder = {
    ...baseRecorder,
    client: (name, machine) =>
      resource.wrapRecorder(machine, baseRecorder.client(name, machine), simulation.random(`writes ${name}`)),
  };
  const answers: Record<string, number> = {};
  const implementation = createQuorumImplementation(sdk, scenario, (vote) => {
    answers[vote] = (answers[vote] ?? 0) + 1;
  });

  for (let at = faultFreeFromMs; at < FAULTS_MS + FAULT_FREE_MS; at += CHECK_INTERVAL_MS)
    leftovers.scheduleCheck(at, faultFreeFromMs);
  const { until, runViolations } = await runClients({
    implementation,
    simulation,
    primitive,
    scene: scenario,
    recorder,
    faultFreeMs: FAULT_FREE_MS,
    settleMs: SETTLE_MS,
    maxEvents: MAX_EVENTS,
  });
  const simulatedMs = time.nowMs;
  const finalViolations = await runFinalPhase({
    simulation,
    scene: scenario,
    until,
    connect: (client) => implementation.locks({ client, random: simulation.random(client.name) }),
  });

  return {
    seed,
    primitive,
    answers,
    cycles: baseRecorder.granted,
    simulatedMs,
    events: time.events,
    injected: simulation.injected,
    violations: [
      ...checkQuorum(history),
      ...baseRecorder.violations,
      ...leftovers.violations,
      ...finalViolations,
      ...runViolations(),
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
function toHistoryEvent(fault: InjectedFault, maxTtlMs: number): HistoryEvent {
  const { server, kind, untilMs, atMs } = fault;
  const event = toHistoryFault(fault);
  if (server === undefined) return event;
  if (kind !== EXCLUSION_BREAKING_FAULT) return { ...event, breaks: "nothing" };
  return { ...event, breaks: "exclusion", until: (untilMs ?? atMs) + maxTtlMs };
}
