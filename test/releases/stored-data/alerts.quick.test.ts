import { expect, it } from "vitest";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { lockService } from "../../../packages/service/server/index.ts";
import { atHour, HOURLY, MINUTE_MS } from "./inputs.ts";
import { forEachFixture, skipTime } from "./open-fixture.ts";
import { mockWebhook, startService } from "./service-client.ts";

forEachFixture("overdueJobs", "overdue jobs", (f) => {
  it("the service alerts on them, even if the job list lacks them", async () => {
    // If one scan step covers the whole database, the service doesn't need the job list.
    if (f.commit === "b1fa972")
      await f.command("EVAL", "for i = 1, 12000 do redis.call('SET', 'session:' .. i, 'x') end", 0);
    using webhook = mockWebhook();
    await startService(lockService, f.url, webhook.options).call("GET", "/healthz");
    expect(webhook.opened.map(({ name }) => name).sort()).toEqual(["backfilled", "failing"]);
  });
});

forEachFixture("openAlert", "an open alert", (f) => {
  it("isn't sent again, and resolves once its job succeeds, even if it lacks per-problem start times", async () => {
    using webhook = mockWebhook();
    const { call } = startService(lockService, f.url, webhook.options);
    await call("GET", "/healthz");
    expect(webhook.resolved).toEqual([]);
    await createCron({ store: f.store }).run({ ...HOURLY, job: "report", occurrence: atHour(2) }, () => {});
    skipTime(15 * MINUTE_MS);
    await call("GET", "/healthz");
    expect(webhook.resolved).toEqual([{ rule: "overdue", name: "report" }]);
    expect(webhook.resolved).toEqual(f.expected.opened);
    expect(webhook.opened).toEqual([]);
  });
});

forEachFixture("checkPlan", "a check plan", (f) => {
  it("comes due while the history is idle, even if it has no separate time for locks and jobs", async () => {
    using webhook = mockWebhook();
    const { call } = startService(lockService, f.url, webhook.options);
    // The check on startup finds the history idle. The lock has then been held for just under an hour.
    skipTime(55 * MINUTE_MS);
    await call("GET", "/healthz");
    expect(webhook.opened).toEqual([]);
    // That check replaced the plan, so bring back the recorded one.
    await f.reload();
    skipTime(58 * MINUTE_MS);
    await call("GET", "/healthz");
    expect(webhook.opened).toEqual([{ rule: "held", name: "held" }]);
  });
});
