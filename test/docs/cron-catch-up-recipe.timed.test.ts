import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { CronRunOptions } from "../../packages/sdk/cron/index.ts";
import { DAY_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { cronClient, startRun, throwing } from "../cron/client-helpers.ts";
import { avoidOccurrenceChange } from "../support/avoid-occurrence-change.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";

const DIGEST = { job: "digest", schedule: "0 2 * * *", timeZone: "Europe/Berlin" };
const earlierDigest = () => ({ ...DIGEST, occurrence: new Date(Date.now() - 3 * DAY_MS) });

const sample = await loadRecipe("cron-catch-up", {
  runs: "once",
  call: undefined,
  edits: { "createCron()": "await createCron()", "// Send the emails here.": "send();" },
});

onEveryEngine("the cron guide's catch-up sample", (f) => {
  let namespace: string;
  const [send, logError] = [vi.fn(), vi.fn()];
  const startApp = () => sample({ modules: {}, globals: { send, console: { error: logError } } });
  const otherProcess = () => cronClient(f, { namespace });

  async function crashDuring(options: CronRunOptions): Promise<void> {
    const { cron, crash } = otherProcess();
    const { outcome } = await startRun(cron, { ...options, ttlMs: 2000 });
    // The crashed run rejects once its lease expires.
    outcome.catch(() => {});
    crash();
  }

  beforeEach(async () => {
    namespace = f.name();
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.stubEnv("HOLDFAST_NAMESPACE", namespace);
    await avoidOccurrenceChange();
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.resetAllMocks();
  });

  it.each([
    ["succeeded", () => otherProcess().cron.run(earlierDigest(), () => {})],
    ["crashed and still holds its lease", () => crashDuring(earlierDigest())],
  ])("runs a missed occurrence once if an earlier one %s", async (_, runEarlier) => {
    await runEarlier();
    await Promise.all([startApp(), startApp()]);
    expect(send).toHaveBeenCalledOnce();
  });

  it.each([
    ["succeeded", () => otherProcess().cron.run(DIGEST, () => {})],
    ["failed", () => otherProcess().cron.run({ ...DIGEST, throwOnFailure: false }, throwing("bounced"))],
    [
      "returned a 503",
      () =>
        otherProcess().cron.run(
          { ...DIGEST, throwOnFailure: false },
          () => new Response(null, { status: 503 }),
        ),
    ],
    ["crashed", () => crashDuring(DIGEST)],
  ])("doesn't repeat a run that %s", async (_, runLatest) => {
    await runLatest();
    await startApp();
    expect(send).not.toHaveBeenCalled();
    expect(logError).not.toHaveBeenCalled();
  });

  it("doesn't repeat the latest day's run after the schedule changes", async () => {
    const { cron } = otherProcess();
    // Whichever day is due at 02:00, it has already run at 00:00.
    const atMidnight = { ...DIGEST, schedule: "0 0 * * *" };
    const { occurrence } = await cron.run(atMidnight, () => {});
    await cron.run({ ...atMidnight, occurrence: new Date(Date.parse(occurrence) - DAY_MS / 2) }, () => {});
    await startApp();
    expect([send.mock.calls, logError.mock.calls]).toEqual([[], []]);
  });

  it("logs the error and leaves the job for a manual rerun if catching up fails", async () => {
    await otherProcess().cron.run(earlierDigest(), () => {});
    send.mockImplementationOnce(throwing("bounced"));
    await startApp();
    await startApp();
    expect(send).toHaveBeenCalledOnce();
    expect(logError).toHaveBeenCalledExactlyOnceWith(new Error("bounced"));
    expect(await otherProcess().cron.run(DIGEST, send)).toMatchObject({ outcome: "ran" });
  });
});
