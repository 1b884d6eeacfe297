import { expect, it, vi } from "vitest";
import { sleep, systemClock } from "../../packages/sdk/core/clock.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

// These outages begin with a job's start request and last longer than the job waits to start.

onEveryEngine("a cron job whose first reply is lost in a long outage", (f) => {
  /** Creates a client whose first request executes. The response is lost, as are all requests for `outageMs`. */
  async function connect(outageMs: number) {
    const healthy = createCron({ store: restStore({ url: f.gateway.url, token: TOKEN }) });
    // Load the scripts so the first request starts the job.
    await healthy.run({ job: f.name(), occurrence: "today" }, () => "done");
    let endsAt: number | undefined;
    const send = vi.fn<typeof fetch>(async (url, init) => {
      if (endsAt === undefined) {
        await (await fetch(url, init)).text();
        endsAt = Date.now() + outageMs;
      }
      if (Date.now() < endsAt) throw new TypeError("fetch failed");
      return fetch(url, init);
    });
    const background: Promise<unknown>[] = [];
    const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: send });
    const cron = createCron({ store, waitUntil: (work) => background.push(work) });
    async function settle(): Promise<void> {
      while (background.length > 0) await background.shift();
    }
    return { cron, healthy, send, settle };
  }

  it("stays within maxRequests, including background cleanup after it rejects", async () => {
    const { cron, send, settle } = await connect(Number.POSITIVE_INFINITY);
    const running = cron.run({ job: f.name(), occurrence: "today", maxRequests: 21 }, () => "done");
    await expect(running).rejects.toMatchObject({ code: "unavailable" });
    await settle();
    await sleep(systemClock, 60_000);
    expect(send.mock.calls.length).toBeLessThanOrEqual(21);
  });

  it.each([{ ttlMs: 120_000 }, { maxRequests: 21 }])(
    "doesn't use an attempt or leave its lock held once the database recovers: %o",
    async (options) => {
      const { cron, healthy, settle } = await connect(15_000);
      const delivery = { job: f.name(), occurrence: "today", ...options };
      await expect(cron.run(delivery, () => "done")).rejects.toMatchObject({ code: "unavailable" });
      await settle();
      expect(await healthy.run(delivery, ({ attempt }) => attempt)).toMatchObject({
        outcome: "ran",
        result: 1,
      });
    },
  );

  it("waits out a 15-second outage and runs if attempts is 1", async () => {
    const { cron } = await connect(15_000);
    const outcome = await cron.run({ job: f.name(), occurrence: "today", attempts: 1 }, () => "done");
    expect(outcome).toMatchObject({ outcome: "ran", result: "done" });
  });

  it("doesn't consume its only attempt, even if the outage prevents any cleanup", async () => {
    const { cron, healthy, settle } = await connect(Number.POSITIVE_INFINITY);
    const delivery = { job: f.name(), occurrence: "today", attempts: 1 };
    await expect(cron.run(delivery, () => "done")).rejects.toMatchObject({ code: "unavailable" });
    await settle();
    expect(await healthy.run(delivery, () => "done")).toMatchObject({ outcome: "ran", attempt: 1 });
  });
});
