import { expect, it, vi } from "vitest";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { cloudflareCron } from "../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, MINUTE_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { nextMinute, sleepUntil } from "../cron/schedule/virtual-time-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { runInlineCall, useNewNamespace } from "./recipe-helpers.ts";

const PAGE = "docs/guides/cron/cloudflare.md";

onEveryEngine("the Cloudflare guide's daily job on an every-minute trigger", (f) => {
  useNewNamespace(f);

  it("runs once a day, even if the trigger fires twice or some seconds late", async () => {
    vi.spyOn(console, "info").mockImplementation(() => {});
    const fn = vi.fn();
    const daily = (await runInlineCall(PAGE, 'cloudflareCron("totals"', {
      cloudflareCron,
      fn,
    })) as ReturnType<typeof cloudflareCron>;
    const dueAt = nextMinute(Date.now() + 2 * MINUTE_MS, (time) => time.toISOString().includes("T03:00"));
    for (const day of [0, 1])
      for (const minute of [-1, 0, 0, 1]) {
        const controller = {
          cron: "* * * * *",
          scheduledTime: dueAt + day * DAY_MS + minute * MINUTE_MS + 7000,
        };
        await sleepUntil(controller.scheduledTime);
        if (await runInlineCall(PAGE, "new Date(controller", { controller }))
          await daily(controller, { ...process.env }, { waitUntil() {} });
      }
    expect(fn.mock.calls.map(([run]) => run.scheduledAt.getTime())).toEqual([dueAt, dueAt + DAY_MS]);
    await sleepUntil(Date.now() + DAY_MS / 2);
    expect((await createCron().status()).jobs).toMatchObject([
      { schedule: "0 3 * * *", state: "succeeded", overdue: false },
    ]);
  });
});
