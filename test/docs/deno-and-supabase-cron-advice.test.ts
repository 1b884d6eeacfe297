import { expect, it, onTestFinished, vi } from "vitest";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { Caller, SECRET } from "./fault-injection/simulated-callers.ts";
import { loadSample, startRecipe, useNewNamespace } from "./recipe-helpers.ts";

// Makes the changes that the Deno and Supabase pages describe to their cron samples.

const DENO = "examples/deno-deploy/cron.ts";
const denoWithAttempts = await loadSample(DENO, { "...options }": "...options, attempts: 2 }" });
const denoWithStep = await loadSample(DENO, { "}, report)": "}, step)" });
const intervals = await Promise.all(
  [
    { intervalMs: 1000, lockAtLeastForMs: 800 },
    { intervalMs: 30_000, lockAtLeastForMs: 25_000 },
    { intervalMs: 59_000, lockAtLeastForMs: 54_000 },
  ].map(async (times) => ({
    ...times,
    run: await loadSample("supabase-create-cron", {
      'schedule: "0 2 * * *", timeZone: "UTC"': `lockAtLeastForMs: ${times.lockAtLeastForMs}`,
    }),
  })),
);
const untilNextMinute = () => sleep(60_000 - (Date.now() % 60_000));

onEveryEngine("the Deno and Supabase cron samples", (f) => {
  useNewNamespace(f);

  it("a failing Deno job runs only `attempts` times if five processes fire it", async () => {
    const fetch = vi.fn(() => sleep(500).then(() => new Response(null, { status: 500 })));
    const processes = [];
    for (let i = 0; i < 5; i++) processes.push(await startRecipe(denoWithAttempts, { globals: { fetch } }));
    await untilNextMinute();
    await Promise.allSettled(processes.map(({ registered }) => registered()));
    expect(fetch).toHaveBeenCalledTimes(2);
  });

  it("production runs its `once` step after a Deno branch has run it, if the key has `run.job`", async () => {
    onTestFinished(() => void vi.unstubAllGlobals());
    const send = vi.fn();
    const step = (run: { job: string; occurrence: string }) =>
      createOnce()(`${run.job}:email:${run.occurrence}`, send);
    const { registered } = await startRecipe(denoWithStep, { globals: { step } });
    await untilNextMinute();
    for (const timeline of ["git-branch/fix", "production", "production"]) {
      vi.stubGlobal("Deno", { env: new Map([["DENO_TIMELINE", timeline]]) });
      await registered();
    }
    expect(send).toHaveBeenCalledTimes(2);
  });

  it.each(intervals)(
    "a pg_cron job runs once every $intervalMs ms if each call is duplicated",
    async ({ intervalMs, run }) => {
      vi.stubEnv("CRON_SECRET", SECRET);
      const sendDigest = vi.fn();
      const app = await startRecipe(run, { modules: { "../_shared/your-code.ts": { sendDigest } } });
      const call = () => app.registered(new Caller().request());
      for (let i = 0; i < 5; i++) await Promise.all([call(), sleep(100).then(call), sleep(intervalMs)]);
      expect(sendDigest).toHaveBeenCalledTimes(5);
    },
  );
});
