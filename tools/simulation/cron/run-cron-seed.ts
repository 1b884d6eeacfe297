import {
  createRandom,
  FAULT_KINDS,
  type FaultKind,
  type Random,
  type SimulatedClient,
  startSimulation,
} from "../../../packages/dev/testing/simulation/index.ts";
import type { Cron, Once } from "../../../packages/sdk/cron/index.ts";
import type { CodeUnderTest } from "../code-under-test.ts";
import { withEventLimit } from "../run-clients.ts";
import type { RunOptions, RunResult } from "../run-seed.ts";
import { type CronScenario, type CronScenarioKind, generateScenario, SKEW_MS } from "./generate-scenario.ts";
import { type Checker, createChecker } from "./guarantee-checker.ts";
import { TASK_KEY } from "./parse-script-requests.ts";
import { simulateOutages } from "./simulate-missed-deliveries.ts";

/** Faults that break mutual exclusion for any lock in this database. See docs/guarantees.md. */
const EXCLUSION_BREAKING_FAULTS: readonly FaultKind[] = ["lose-data", "failover", "step-server-clock"];
/** The simulation's start time. */
const EPOCH_MS = Date.UTC(2026, 0, 1);
const NAMESPACE = "sim";
const JOB = "job";
const KEEP_MS = 40 * 3_600_000;
/** A scheduled job's record outlives its results by up to this long. */
const JOB_RETENTION_MS = 400 * 24 * 3_600_000;
/** Roughly how many Redis calls a job script makes. */
const MAX_CALLS = 16;
const CLIENTS = 4;
const MAX_EVENTS = 400_000;
/** Simulated time limits for the phases after fault injection. */
const SETTLE_MS = 3_600_000;
const SWEEP_MS = 24 * 3_600_000;

interface CronClient {
  readonly client: SimulatedClient;
  readonly cron: Cron;
  readonly once: Once;
}

/** Runs one seed, delivering each occurrence multiple times to unreliable machines and checking the result. */
export async function runCronSeed(
  sdk: CodeUnderTest,
  {
    seed,
    primitive: kind,
    faults = FAULT_KINDS,
    without,
  }: RunOptions & { readonly primitive: CronScenarioKind },
): Promise<RunResult> {
  const random = createRandom(seed, `cron ${kind}`);
  const scenario = generateScenario(random, kind);
  const isDatabaseReliable = random.chance(0.9);
  const firstOccurrenceMs = scenario.derivesOccurrence ? scenario.everyMs : 1000;
  const faultsMs = firstOccurrenceMs + scenario.occurrences * scenario.everyMs;
  const simulation = await startSimulation({
    seed,
    faultsMs,
    faults: faults.filter((fault) => !isDatabaseReliable || !EXCLUSION_BREAKING_FAULTS.includes(fault)),
    ...(without && { without }),
  });
  const { time, server } = simulation;
  // Jobs are most vulnerable to interrupted scripts, so inject extra interruptions.
  const interruptionRandom = createRandom(seed, "stopped scripts");
  for (
    let remaining = faults.includes("stop-script") ? interruptionRandom.pick([0, 30, 150]) : 0;
    remaining > 0;
    remaining--
  ) {
    const calls = interruptionRandom.whole(0, MAX_CALLS);
    time.at(
      interruptionRandom.between(0, faultsMs),
      () => void server.stopNext(calls, (command) => command.slice(3).some(isScenarioTaskKey)),
    );
  }
  const forbidsOverlap = kind === "cron" && scenario.overlap !== "allow";
  const checker = createChecker(
    simulation,
    forbidsOverlap,
    kind === "cron" ? scenario.lockAtLeastForMs : 0,
    isDatabaseReliable,
  );
  const outcomes: Record<string, number> = {};
  let calls = 0;

  const createCronClient = (name: string): CronClient => {
    const client = simulation.addClient(name);
    const { url, clock, fetch } = client;
    const store = sdk.restStore({ url, token: "token", fetch, clock, timeoutMs: 1000 });
    const options = { store, clock, namespace: NAMESPACE, host: name };
    // A client that's passed `locks` sends separate requests, as it does with the lock service.
    const isSeparate = scenario.separateClients.includes(name);
    const locks = isSeparate && { locks: sdk.createLocks({ store, clock, namespace: NAMESPACE }) };
    return {
      client,
      cron: sdk.createCron({ ...options, ...locks }),
      once: sdk.createOnce({ ...options, ...locks }),
    };
  };

  /** @returns whether the task needs no further delivery. */
  async function deliver(cronClient: CronClient, at: number, deliveryRandom: Random): Promise<boolean> {
    const fn = createJobFunction(cronClient, scenario, checker, deliveryRandom, () => calls++);
    try {
      const result = await (kind === "once" ? callOnce(cronClient, at, fn) : callCron(cronClient, at, fn));
      outcomes[result.outcome] = (outcomes[result.outcome] ?? 0) + 1;
      return result.isDone;
    } catch (error) {
      const { code, message, stack } = error as Error & { code?: string };
      const isExpected =
        ["unavailable", "lost", "timeout", "refused"].includes(code ?? "") || message === WORK_FAILED;
      if (!isExpected) checker.fail(`a delivery failed and no fault explains it: ${stack}`);
      outcomes[code ?? "failed"] = (outcomes[code ?? "failed"] ?? 0) + 1;
      return false;
    }
  }

  async function callCron({ cron }: CronClient, at: number, fn: JobFunction) {
    const scheduledAt = new Date(EPOCH_MS + at);
    const occurrenceOptions = scenario.derivesOccurrence
      ? { schedule: "0 * * * *", timeZone: "UTC", skewMs: SKEW_MS }
      : { occurrence: scheduledAt, skewMs: SKEW_MS };
    const result = await cron.run({ job: JOB, ...occurrenceOptions, ...runOptionsOf(scenario) }, (run) =>
      fn(run.occurrence, run),
    );
    const id = scheduledAt.toISOString();
    if (scenario.derivesOccurrence && result.occurrence !== id)
      checker.fail(`${result.occurrence} was derived for ${id}`);
    if (result.outcome === "ran" && result.recorded) checker.checkResult(id, result.result);
    if (result.outcome === "waited" || (result.outcome === "skipped" && result.why === "succeeded"))
      checker.checkResult(id, result.result);
    if (result.outcome === "gave-up") checker.fail(`${id} was given up after ${result.attempts} attempts`);
    const outcome = result.outcome === "skipped" ? result.why : result.outcome;
    return { outcome, isDone: outcome === "ran" || outcome === "waited" || outcome === "succeeded" };
  }

  async function callOnce({ once }: CronClient, at: number, fn: JobFunction) {
    const key = `key-${at}`;
    const { ttlMs, lockAtMostForMs, shareFailure } = scenario;
    const options = { ttlMs, lockAtMostForMs, graceMs: graceMs(scenario), keepForMs: KEEP_MS, waitMs: 5000 };
    const result = await once(key, (run) => fn(key, run), { ...options, shareFailure });
    if (result.outcome === "remembered" || result.recorded) checker.checkResult(key, result.result);
    return { outcome: result.outcome, isDone: true };
  }

  const cronClients = Array.from({ length: CLIENTS }, (_, i) => createCronClient(`m${i}`));
  const dueTimes = Array.from(
    { length: scenario.occurrences },
    (_, i) => firstOccurrenceMs + i * scenario.everyMs,
  );
  for (const at of dueTimes) {
    for (let copies = random.whole(2, 5); copies > 0; copies--) {
      const cronClient = random.pick(cronClients);
      const delayMs = random.chance(0.7) ? random.between(0, 50) : random.between(0, scenario.everyMs / 2);
      const deliveryRandom = createRandom(seed, `delivery ${at} ${copies}`);
      time.at(at + delayMs, () =>
        cronClient.client.machine.deliver(() => void deliver(cronClient, at, deliveryRandom)),
      );
    }
  }

  const { until, runViolations } = withEventLimit(time, MAX_EVENTS);
  await until(faultsMs - time.nowMs);
  simulation.heal();
  // Deliveries to dead machines never finish, so wait a fixed time.
  await until(2 * scenario.lockAtMostForMs + 60_000);

  if (!scenario.derivesOccurrence) await redeliverAll();
  const expected = dueTimes.map((at) =>
    kind === "once" ? `key-${at}` : new Date(EPOCH_MS + at).toISOString(),
  );
  for (const task of expected)
    if (!scenario.derivesOccurrence && !checker.hasSucceeded(task)) checker.fail(`${task} is lost`);
  if (kind === "cron")
    await advanceUntilSettled(simulateOutages(sdk, simulation, scenario, seed, checker.fail));
  await until((kind === "cron" ? JOB_RETENTION_MS : KEEP_MS) + SETTLE_MS);
  const leftoverKeys = server.command("KEYS", "*") as string[];
  if (leftoverKeys.length > 0)
    checker.fail(`${leftoverKeys.length} keys are left: ${leftoverKeys.slice(0, 3).join(" ")}`);
  return {
    seed,
    primitive: kind,
    cycles: calls,
    answers: outcomes,
    events: time.events,
    simulatedMs: time.nowMs,
    injected: simulation.injected,
    violations: [...checker.violations, ...runViolations([])],
    history: [],
  };

  /** Simulates the platform retrying unacknowledged deliveries on a healthy machine. */
  async function redeliverAll(): Promise<void> {
    const sweeper = createCronClient("sweeper");
    const pause = (ms: number) =>
      new Promise<void>((resolve) => void sweeper.client.clock.setTimeout(resolve, ms));
    const verifyHistory = async () => {
      if (kind === "cron") checker.checkRunHistory(await sweeper.cron.history(JOB, { limit: 200 }));
    };
    const deliverAll = async () => {
      await verifyHistory();
      for (const at of dueTimes)
        for (let tries = 1; ; tries++) {
          if (await deliver(sweeper, at, createRandom(seed, `sweep ${at} ${tries}`))) break;
          await pause(Math.max(scenario.lockAtMostForMs, scenario.lockAtLeastForMs));
        }
      await verifyHistory();
    };
    await advanceUntilSettled(deliverAll());
  }

  /** Advances time until `promise` settles. */
  async function advanceUntilSettled(promise: Promise<void>): Promise<void> {
    let isSettled = false;
    promise.finally(() => {
      isSettled = true;
    });
    await until(SWEEP_MS, () => isSettled);
    if (!isSettled) checker.fail("deliveries on a working machine have not ended");
  }
}

/** Keeps leftover script interruptions from hitting `simulateOutages`, which uses its own namespace. */
function isScenarioTaskKey(key: string): boolean {
  return key.startsWith(`${NAMESPACE}:`) && TASK_KEY.test(key);
}

function runOptionsOf(scenario: CronScenario) {
  const { overlap, whenRunning, ttlMs, lockAtMostForMs, lockAtLeastForMs } = scenario;
  return {
    overlap,
    whenRunning,
    ttlMs,
    lockAtMostForMs,
    lockAtLeastForMs,
    attempts: 1000,
    keepForMs: KEEP_MS,
    graceMs: graceMs(scenario),
    waitMs: 5000,
    ...(scenario.backoff && { backoff: { firstMs: 100 } }),
  };
}

/** Gives calls that ignore the abort signal time to report a late success. */
function graceMs({ ignoreAbortChance }: CronScenario): number {
  return ignoreAbortChance > 0 ? 60_000 : 100;
}

const WORK_FAILED = "the work failed";

type JobFunction = (task: string, run: RunContext) => Promise<{ by: string; fence: number }>;
interface RunContext {
  readonly fence: number;
  readonly signal: AbortSignal;
  remainingMs(): number;
}

/** Creates the job's function. Some calls fail, hang, or ignore the abort signal. */
function createJobFunction(
  { client }: CronClient,
  scenario: CronScenario,
  checker: Checker,
  deliveryRandom: Random,
  onCall: () => void,
): JobFunction {
  return (task, run) => {
    onCall();
    const onSettled = checker.recordCall(task, run, client.machine);
    const [fails, hangs, ignoresAbort] = [
      deliveryRandom.chance(scenario.failChance),
      deliveryRandom.chance(scenario.hangChance),
      deliveryRandom.chance(scenario.ignoreAbortChance),
    ];
    const ms = scenario.workMs * deliveryRandom.magnitude(0.1, 3);
    return new Promise<{ by: string; fence: number }>((resolve, reject) => {
      if (!ignoresAbort)
        run.signal.addEventListener("abort", () => reject(run.signal.reason), { once: true });
      if (hangs) return;
      client.clock.setTimeout(
        () => (fails ? reject(new Error(WORK_FAILED)) : resolve({ by: client.name, fence: run.fence })),
        ms,
      );
    }).finally(onSettled);
  };
}
