import { checkHistory } from "../../../packages/dev/testing/history/index.ts";
import {
  createRandom,
  type FaultKind,
  type SimulatedClient,
  type Simulation,
  startSimulation,
} from "../../../packages/dev/testing/simulation/index.ts";
import type { CodeUnderTest } from "../code-under-test.ts";
import { createRecorder } from "../history-recorder.ts";
import { runClients } from "../run-clients.ts";
import type { RunOptions, RunResult } from "../run-seed.ts";
import { generateScenario, maxRecoveryMs } from "./generate-scenario.ts";
import { createQuorumImplementation } from "./lock-implementation.ts";

const MAX_DELAY_MS = 600_000;
const FAULTS_MS = 300_000;
const MAX_PAUSE_MS = 180_000;
const MAX_EVENTS = 1_000_000;
const NAME = "n1";
const RIVAL_TTL_MS = 300;
/** None of these waives a guarantee. */
const FAULTS: readonly FaultKind[] = ["delay", "lose-reply", "isolate-server", "lose-data"];

/**
 * Runs a quorum with delays and pauses that outlast what the nodes remember: a canceled attempt for a minute, and 16
 * ended ones. Such requests can leave votes behind, so this checks only exclusion and fencing tokens.
 */
export async function runLateRequestsSeed(sdk: CodeUnderTest, options: RunOptions): Promise<RunResult> {
  const { seed, without, faults = FAULTS } = options;
  const base = generateScenario(createRandom(seed, "late quorum"));
  const behavior = { ...base.behavior, names: [NAME], ttlMs: 10_000, holdMs: 4000, pauseMs: 20_000 };
  const scenario = { ...base, behavior, maxTtlMs: 30_000, durable: false, faultsMs: FAULTS_MS };
  const simulation = await startSimulation({
    seed,
    faultsMs: FAULTS_MS,
    faults: faults.filter((kind) => FAULTS.includes(kind)),
    every: true,
    // Clients are often idle, and a node only starts to recover when one reaches it.
    nodes: { count: scenario.nodes, mendMs: FAULTS_MS + maxRecoveryMs(scenario) },
    ...(without && { without }),
  });
  const { time } = simulation;
  const recorder = createRecorder(() => time.nowMs);
  const implementation = createQuorumImplementation(sdk, scenario, () => {});
  const answers = { late: 0, "rival granted": 0, "rival rejected": 0 };

  const rival = simulation.addClient("rival", { near: true });
  const rivalLocks = implementation.locks({ client: rival, random: simulation.random("rival") });
  const record = recorder.client(rival.name, rival.machine);
  /** A missing lease only shows if someone asks for the lock. */
  const deliverAndProbe: Deliver = async (url, init) => {
    answers.late++;
    await rival.fetch(url, { ...init, signal: null }).catch(() => {});
    const op = record.invoked({ names: [NAME], capacity: 1, weight: 1, ttlMs: RIVAL_TTL_MS });
    const lease = await rivalLocks.tryAcquire(NAME, { ttlMs: RIVAL_TTL_MS, metadata: op }).catch(() => null);
    answers[lease ? "rival granted" : "rival rejected"]++;
    if (lease) record.granted(op, lease);
    else record.note({ type: "unknown", op });
  };

  const { runViolations } = await runClients({
    implementation: {
      ...implementation,
      connect: (context) =>
        implementation.connect({
          ...context,
          client: withLateRequests(simulation, context.client, deliverAndProbe),
        }),
    },
    simulation,
    primitive: "mutex",
    scene: scenario,
    recorder,
    faultFreeMs: MAX_DELAY_MS,
    settleMs: MAX_DELAY_MS,
    maxEvents: MAX_EVENTS,
  });
  const { history, granted, violations } = recorder;
  return {
    seed,
    primitive: "late-quorum",
    answers,
    cycles: granted - answers["rival granted"],
    simulatedMs: time.nowMs,
    events: time.events,
    injected: simulation.injected,
    violations: [
      ...checkHistory(history, { checks: ["exclusion", "fences"] }),
      ...violations,
      ...runViolations(),
    ],
    history,
  };
}

type Deliver = (...request: Parameters<typeof fetch>) => Promise<void>;

/** Occasionally stalls the client's network. The requests sent meanwhile fail, and arrive together much later. */
function withLateRequests(
  simulation: Simulation,
  client: SimulatedClient,
  deliver: Deliver,
): SimulatedClient {
  const { time } = simulation;
  const random = simulation.random(`late ${client.name}`);
  let stall = { endsAt: 0, arrivesAt: 0 };
  return {
    ...client,
    async fetch(url, init) {
      const now = time.nowMs;
      if (now >= stall.endsAt && now < FAULTS_MS && random.chance(0.02)) {
        stall = {
          endsAt: now + random.magnitude(20, 2000),
          arrivesAt: now + random.magnitude(2000, MAX_DELAY_MS),
        };
        if (random.chance(0.2)) client.machine.freeze(random.magnitude(5000, MAX_PAUSE_MS), false);
      }
      if (now >= stall.endsAt) return client.fetch(url, init);
      time.at(stall.arrivesAt, () => void deliver(url, init));
      throw new TypeError("fetch failed");
    },
  };
}
