import { expect, it } from "vitest";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { lockService } from "../../../packages/service/server/index.ts";
import { OPERATOR_KEY, send } from "../../../packages/service/server/test-service.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

const MINUTE_MS = 60_000;
const WEBHOOK = "https://alerts.example.com/holdfast";

interface Told {
  readonly rule: string;
  readonly name: string;
  readonly text: string;
}

onEveryEngine("alerts over 90 minutes of simulated activity", (fixture) => {
  it("sends one alert for a failed job, then one for a long-held lock, and none for an elected leader", async () => {
    const redis = { url: fixture.gateway.url, token: TOKEN };
    const store = restStore(redis);
    const secret = "whsec_aG9sZGZhc3QtdGVzdHMtaG9sZGZhc3QtdGVzdHM=";
    const messages: { readonly alerts: Told[]; readonly resolved: Told[] }[] = [];
    const platform = globalThis.fetch;
    globalThis.fetch = async (input, init) => {
      if (String(input) !== WEBHOOK) return platform(input, init);
      messages.push(JSON.parse(String(init?.body)).data);
      return new Response();
    };
    const app = lockService({
      redis,
      operatorKey: OPERATOR_KEY,
      alerts: { webhooks: [{ url: WEBHOOK, secret }], dashboardUrl: "https://locks.example.com" },
    });
    const pause = () => new Promise((resolve) => setTimeout(resolve, MINUTE_MS / 2));
    // Send the requests between alert checks. Otherwise, the first request would trigger a check that races with the
    // rest.
    const minute = async (requests: () => Promise<unknown> = async () => {}) => {
      await app.request("/healthz");
      await pause();
      await requests();
      await pause();
    };

    try {
      const day = { ttlMs: 86_400_000, renew: false } as const;
      const held = await createLocks({ store }).acquire("report", day);
      const leadership = await createLocks({ store }).election("leader").campaign();
      await createCron({ store }).run(
        { job: "backup", occurrence: "2026-12-24", throwOnFailure: false },
        () => Promise.reject(new Error("no space left on device")),
      );
      let lost = 0;
      const loseFive = async () => {
        for (let i = 0; i < 5; i++) {
          const body = { owner: "nobody-at-all", attemptId: `attempt-${++lost}` };
          await send(app, "POST", `/v1/locks/noise-${lost}/extend`, { body });
        }
      };
      for (let i = 0; i < 90; i++) await minute(loseFive);
      await held.release();
      await leadership.resign();
      for (let i = 0; i < 3; i++) await minute();
    } finally {
      globalThis.fetch = platform;
    }

    const alerts = messages.flatMap((message) => message.alerts);
    expect(alerts.filter(({ rule }) => rule !== "loss")).toMatchObject([
      { rule: "failed", name: "backup", text: expect.stringContaining("no space left") },
      { rule: "held", name: "report" },
    ]);
    expect(alerts[0]?.name).toBe("backup");
    expect(messages.flatMap(({ resolved }) => resolved)).toMatchObject([{ rule: "held", name: "report" }]);
    // The loop reported 450 lost leases.
    expect(alerts.length).toBeLessThan(12);
  });
});
