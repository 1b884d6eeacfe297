import { createRandom, type Simulation } from "../../../packages/dev/testing/simulation/index.ts";
import { hasCode } from "../../../packages/sdk/core/errors.ts";
import type { CronRunOptions, Missed } from "../../../packages/sdk/cron/index.ts";
import type { CodeUnderTest } from "../code-under-test.ts";
import type { CronScenario } from "./generate-scenario.ts";
import { parseTaskRequest } from "./parse-script-requests.ts";

// The final phase of a cron simulation drops entire deliveries and checks that the job reports them. Random fault
// injection has stopped by then, because any fault could excuse a missing report.

const JOB = { job: "report", schedule: "*/10 * * * *", timeZone: "UTC" };
const INTERVAL_MS = 600_000;
const OCCURRENCE_COUNT = 16;
const MAX_CALLS_BEFORE_STOP = 12;

/**
 * The network condition during a delivery. With `slow`, requests execute but get no response. `cut` is the same, but
 * only the first request arrives.
 */
type NetworkCondition = "healthy" | "slow" | "cut";
const DELIVERY_CONDITIONS = ["healthy", "left out", "left out", "slow", "slow", "cut"] as const;

export async function simulateOutages(
  sdk: CodeUnderTest,
  simulation: Simulation,
  { overlap }: CronScenario,
  seed: number,
  fail: (text: string) => void,
): Promise<void> {
  const { server } = simulation;
  const random = createRandom(seed, "outages");
  const client = simulation.addClient("scheduler");
  const clock = { ...client.clock, wall: () => Math.floor(server.wallMs()) };
  const pause = (ms: number) => new Promise<void>((resolve) => void clock.setTimeout(resolve, ms));

  function connect(network: NetworkCondition) {
    let requestCount = 0;
    const fetch: typeof globalThis.fetch = async (...request) => {
      if (network === "healthy") return client.fetch(...request);
      if (network === "slow" || requestCount++ === 0) await (await client.fetch(...request)).text();
      throw new TypeError("fetch failed");
    };
    const store = sdk.restStore({ url: client.url, token: "token", fetch, clock });
    return sdk.createCron({ store, clock, namespace: "outages" });
  }
  const cron = connect("healthy");

  async function deliver(network: NetworkCondition, options: Partial<CronRunOptions>) {
    try {
      return await connect(network).run({ ...JOB, overlap, throwOnFailure: false, ...options }, () => {});
    } catch (error) {
      if (network === "healthy" || !hasCode(error, "unavailable"))
        fail(`a ${network} delivery failed: ${error}`);
    }
  }

  async function waitForNextOccurrence(): Promise<string> {
    const at = (Math.floor(clock.wall() / INTERVAL_MS) + 1) * INTERVAL_MS;
    while (clock.wall() < at) await pause(at - clock.wall());
    return new Date(at).toISOString();
  }

  async function checkReports(): Promise<void> {
    const conditions = Array.from({ length: OCCURRENCE_COUNT }, () => random.pick(DELIVERY_CONDITIONS));
    const lostOccurrences: string[] = [];
    const reported: string[] = [];
    const onMissed = (missed: readonly Missed[]) => reported.push(...occurrencesOf(missed));
    for (const condition of ["healthy", ...conditions, "healthy"] as const) {
      const occurrence = await waitForNextOccurrence();
      if (condition === "slow" && random.chance(0.5))
        server.stopNext(random.whole(0, MAX_CALLS_BEFORE_STOP), isWithdrawal);
      if (condition !== "left out") await deliver(condition, { occurrence, onMissed });
      if (condition !== "healthy") lostOccurrences.push(occurrence);
    }
    await pause(INTERVAL_MS / 2);
    for (const occurrence of lostOccurrences)
      if (!reported.includes(occurrence)) fail(`${occurrence} never ran, and no run reported it`);
    for (const [i, occurrence] of reported.entries())
      if (!lostOccurrences.includes(occurrence) || reported.indexOf(occurrence) < i)
        fail(`${occurrence} was reported as missed, although it had run or been reported`);
  }

  async function checkCatchUp(): Promise<void> {
    const since = new Date(clock.wall());
    const occurrences = [
      await waitForNextOccurrence(),
      await waitForNextOccurrence(),
      await waitForNextOccurrence(),
      await waitForNextOccurrence(),
    ];
    await pause(INTERVAL_MS / 2);
    const occurrence = random.pick(occurrences);
    await deliver("healthy", { occurrence });
    const missed = occurrencesOf(await cron.missed(JOB.job, { schedule: JOB.schedule, since }));
    for (const other of occurrences)
      if (other !== occurrence && !missed.includes(other))
        fail(`catching up ${occurrence} has hidden ${other}`);
  }

  async function checkSingleAttempt(): Promise<void> {
    const options = { occurrence: await waitForNextOccurrence(), attempts: 1 };
    await deliver("cut", options);
    await pause(INTERVAL_MS / 2);
    const retry = await deliver("healthy", options);
    if (retry?.outcome !== "ran") fail(`${options.occurrence} has lost its only attempt without running`);
  }

  // Wait out the scenario's lockAtLeastForMs, which the checker expects between any two starts.
  await pause(INTERVAL_MS);
  await checkReports();
  await checkCatchUp();
  await checkSingleAttempt();
}

function isWithdrawal(command: readonly string[]): boolean {
  return parseTaskRequest(command)?.withdrawnCall !== undefined;
}

function occurrencesOf(missed: readonly Missed[]): string[] {
  return missed.map(({ occurrence }) => occurrence);
}
