import {
  createRandom,
  FAULT_KINDS,
  type FaultKind,
  type Random,
  type SimulatedClient,
  startSimulation,
} from "../../../packages/dev/testing/simulation/index.ts";
import type { Cron, Once } from "../../../packages/sdk/cron/index.ts";
import { limited } from "../clients.ts";
import type { Code } from "../code-under-test.ts";
import type { RunOptions, RunResult } from "../run-seed.ts";
import { type Checker, createChecker } from "./checker.ts";
import { playOutages } from "./outages.ts";
import { TASK_KEY } from "./requests.ts";
import { drawScene, type Scene, type SceneKind, SKEW_MS } from "./scenario.ts";

/** Faults that break mutual exclusion for any lock in this database. See docs/guarantees.md. */
const UNSOUND: readonly FaultKind[] = ["lose-data", "failover", "step-server-clock"];
/** The simulation's start time. */
const EPOCH_MS = Date.UTC(2026, 0, 1);
const NAMESPACE = "sim";
const JOB = "job";
const KEEP_MS = 40 * 3_600_000;
/** A scheduled job's record outlives its results by up to this long. */
const JOB_KEPT_MS = 400 * 24 * 3_600_000;
/** Roughly how many Redis calls a job script makes. */
const MAX_CALLS = 16;
const CLIENTS = 4;
const MAX_EVENTS = 400_000;
/** Simulated time limits for the phases after fault injection. */
const SETTLE_MS = 3_600_000;
const SWEEP_MS = 24 * 3_600_000;

interface Member {
  readonly client: SimulatedClient;
  readonly cron: Cron;
  readonly once: Once;
}

/** Runs one seed, delivering each occurrence multiple times to unreliable machines and checking the result. */
export async function runCronSeed(
  sdk: Code,
  { seed, primitive: kind, faults = FAULT_KINDS, without }: RunOptions & { readonly primitive: SceneKind },
): Promise<RunResult> {
  const random = createRandom(seed, `cron ${kind}`);
  const scene = drawScene(random, kind);
  const sound = random.chance(0.9);
  const firstMs = scene.derived ? scene.everyMs : 1000;
  const faultsMs = firstMs + scene.occurrences * scene.everyMs;
  const simulation = await startSimulation({
    seed,
    faultsMs,
    faults: faults.filter((fault) => !sound || !UNSOUND.includes(fault)),
    ...(without && { without }),
  });
  const { time, server } = simulation;
  // Jobs are most vulnerable to interrupted scripts, so inject extra interruptions.
  const stops = createRandom(seed, "stopped scripts");
  for (let left = faults.includes("stop-script") ? stops.pick([0, 30, 150]) : 0; left > 0; left--) {
    const calls = stops.whole(0, MAX_CALLS);
    time.at(
      stops.between(0, faultsMs),
      () => void server.stopNext(calls, (command) => command.slice(3).some(isTaskOfScene)),
    );
  }
  const alone = kind === "cron" && scene.overlap !== "allow";
  const checker = createChecker(simulation, alone, kind === "cron" ? scene.lockAtLeastForMs : 0, sound);
  const outcomes: Record<string, number> = {};
  let calls = 0;

  const join = (name: string): Member => {
    const client = simulation.addClient(name);
    const { url, clock, fetch } = client;
    const store = sdk.restStore({ url, token: "token", fetch, clock, timeoutMs: 1000 });
    const given = { store, clock, namespace: NAMESPACE, host: name };
    // A client that's passed `locks` sends separate requests, as it does with the lock service.
    const isSeparate = scene.separateClients.includes(name);
    const locks = isSeparate && { locks: sdk.createLocks({ store, clock, namespace: NAMESPACE }) };
    return {
      client,
      cron: sdk.createCron({ ...given, ...locks }),
      once: sdk.createOnce({ ...given, ...locks }),
    };
  };

  /** @returns whether the task needs no further delivery. */
  async function deliver(member: Member, at: number, chance: Random): Promise<boolean> {
    const work = worker(member, scene, checker, chance, () => calls++);
    try {
      const told = await (kind === "once" ? callOnce(member, at, work) : callCron(member, at, work));
      outcomes[told.outcome] = (outcomes[told.outcome] ?? 0) + 1;
      return told.over;
    } catch (error) {
      const { code, message, stack } = error as Error & { code?: string };
      const known =
        ["unavailable", "lost", "timeout", "refused"].includes(code ?? "") || message === WORK_FAILED;
      if (!known) checker.fail(`a delivery failed and no fault explains it: ${stack}`);
      outcomes[code ?? "failed"] = (outcomes[code ?? "failed"] ?? 0) + 1;
      return false;
    }
  }

  async function callCron({ cron }: Member, at: number, work: Work) {
    const scheduledAt = new Date(EPOCH_MS + at);
    const named = scene.derived
      ? { schedule: "0 * * * *", skewMs: SKEW_MS }
      : { occurrence: scheduledAt, skewMs: SKEW_MS };
    const told = await cron.run({ job: JOB, ...named, ...termsOf(scene) }, (run) =>
      work(run.occurrence, run),
    );
    const id = scheduledAt.toISOString();
    if (scene.derived && told.occurrence !== id) checker.fail(`${told.occurrence} was derived for ${id}`);
    if (told.outcome === "ran" && told.recorded) checker.told(id, told.result);
    if (told.outcome === "waited" || (told.outcome === "skipped" && told.why === "succeeded"))
      checker.told(id, told.result);
    if (told.outcome === "gave-up") checker.fail(`${id} was given up after ${told.attempts} attempts`);
    const outcome = told.outcome === "skipped" ? told.why : told.outcome;
    return { outcome, over: outcome === "ran" || outcome === "waited" || outcome === "succeeded" };
  }

  async function callOnce({ once }: Member, at: number, work: Work) {
    const key = `key-${at}`;
    const { ttlMs, lockAtMostForMs, shareFailure } = scene;
    const terms = { ttlMs, lockAtMostForMs, graceMs: graceMs(scene), keepForMs: KEEP_MS, waitMs: 5000 };
    const told = await once(key, (run) => work(key, run), { ...terms, shareFailure });
    if (told.outcome === "remembered" || told.recorded) checker.told(key, told.result);
    return { outcome: told.outcome, over: true };
  }

  const members = Array.from({ length: CLIENTS }, (_, i) => join(`m${i}`));
  const due = Array.from({ length: scene.occurrences }, (_, i) => firstMs + i * scene.everyMs);
  for (const at of due) {
    for (let copies = random.whole(2, 5); copies > 0; copies--) {
      const member = random.pick(members);
      const late = random.chance(0.7) ? random.between(0, 50) : random.between(0, scene.everyMs / 2);
      const chance = createRandom(seed, `delivery ${at} ${copies}`);
      time.at(at + late, () => member.client.machine.deliver(() => void deliver(member, at, chance)));
    }
  }

  const { until, troubles } = limited(time, MAX_EVENTS);
  await until(faultsMs - time.nowMs);
  simulation.heal();
  // Deliveries to dead machines never finish, so wait a fixed time.
  await until(2 * scene.lockAtMostForMs + 60_000);

  if (!scene.derived) await sweep();
  const expected = due.map((at) => (kind === "once" ? `key-${at}` : new Date(EPOCH_MS + at).toISOString()));
  for (const task of expected)
    if (!scene.derived && !checker.hasSucceeded(task)) checker.fail(`${task} is lost`);
  if (kind === "cron") await finish(playOutages(sdk, simulation, scene, seed, checker.fail));
  await until((kind === "cron" ? JOB_KEPT_MS : KEEP_MS) + SETTLE_MS);
  const left = server.command("KEYS", "*") as string[];
  if (left.length > 0) checker.fail(`${left.length} keys are left: ${left.slice(0, 3).join(" ")}`);
  return {
    seed,
    primitive: kind,
    cycles: calls,
    answers: outcomes,
    events: time.events,
    simulatedMs: time.nowMs,
    injected: simulation.injected,
    violations: [...checker.violations, ...troubles([])],
    history: [],
  };

  /** Simulates the platform retrying unacknowledged deliveries on a healthy machine. */
  async function sweep(): Promise<void> {
    const last = join("sweeper");
    const pause = (ms: number) =>
      new Promise<void>((resolve) => void last.client.clock.setTimeout(resolve, ms));
    const list = async () => {
      if (kind === "cron") checker.listed(await last.cron.history(JOB, { limit: 200 }));
    };
    const all = async () => {
      await list();
      for (const at of due)
        for (let tries = 1; ; tries++) {
          if (await deliver(last, at, createRandom(seed, `sweep ${at} ${tries}`))) break;
          await pause(Math.max(scene.lockAtMostForMs, scene.lockAtLeastForMs));
        }
      await list();
    };
    await finish(all());
  }

  /** Advances time until `part` settles. */
  async function finish(part: Promise<void>): Promise<void> {
    let over = false;
    part.finally(() => {
      over = true;
    });
    await until(SWEEP_MS, () => over);
    if (!over) checker.fail("deliveries on a working machine have not ended");
  }
}

/** Keeps leftover script interruptions from hitting `playOutages`, which uses its own namespace. */
function isTaskOfScene(key: string): boolean {
  return key.startsWith(`${NAMESPACE}:`) && TASK_KEY.test(key);
}

function termsOf(scene: Scene) {
  const { overlap, whenRunning, ttlMs, lockAtMostForMs, lockAtLeastForMs } = scene;
  return {
    overlap,
    whenRunning,
    ttlMs,
    lockAtMostForMs,
    lockAtLeastForMs,
    attempts: 1000,
    keepForMs: KEEP_MS,
    graceMs: graceMs(scene),
    waitMs: 5000,
    ...(scene.backoff && { backoff: { firstMs: 100 } }),
  };
}

/** Gives calls that ignore the abort signal time to report a late success. */
function graceMs({ deaf }: Scene): number {
  return deaf > 0 ? 60_000 : 100;
}

const WORK_FAILED = "the work failed";

type Work = (task: string, run: Given) => Promise<{ by: string; fence: number }>;
interface Given {
  readonly fence: number;
  readonly signal: AbortSignal;
  remainingMs(): number;
}

/** Creates the job's function. Some calls fail, hang, or ignore the abort signal. */
function worker({ client }: Member, scene: Scene, checker: Checker, chance: Random, count: () => void): Work {
  return (task, run) => {
    count();
    const settled = checker.called(task, run, client.machine);
    const [fails, hangs, deaf] = [
      chance.chance(scene.fails),
      chance.chance(scene.hangs),
      chance.chance(scene.deaf),
    ];
    const ms = scene.workMs * chance.magnitude(0.1, 3);
    return new Promise<{ by: string; fence: number }>((resolve, reject) => {
      if (!deaf) run.signal.addEventListener("abort", () => reject(run.signal.reason), { once: true });
      if (hangs) return;
      client.clock.setTimeout(
        () => (fails ? reject(new Error(WORK_FAILED)) : resolve({ by: client.name, fence: run.fence })),
        ms,
      );
    }).finally(settled);
  };
}
