import { expect, inject, it } from "vitest";
import { gate } from "../support/event-order.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { STALL_MS } from "../support/timing-tolerance.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { cronClient, startRun } from "./client-helpers.ts";

onEveryEngine("maxRequests", (f) => {
  // Cloudflare's Cron Trigger limits. In real time, a minute is shortened to a second.
  const minute = () => (inject("time") === "virtual" ? 60_000 : 1000);
  const limits = () => ({ waitMs: 5 * minute(), lockAtMostForMs: 10 * minute(), maxRequests: 30 });

  /** Creates a client with every script already loaded. */
  async function warmClient() {
    const client = cronClient(f);
    const ttlMs = 100 + STALL_MS;
    await client.cron.run({ job: f.name(), occurrence: "a", ttlMs }, () => sleep(2 * ttlMs));
    await client.once(f.name(), () => {});
    client.network.clear();
    return client;
  }

  it("a job stays within maxRequests when it waits for minutes, fails twice, and then runs for minutes", async () => {
    const job = f.name();
    const { cron, network } = await warmClient();
    const other = await startRun(cronClient(f).cron, { job, occurrence: "a" });
    void sleep(4.5 * minute()).then(other.end);
    const options = {
      job,
      occurrence: "b",
      overlap: "queue",
      backoff: { firstMs: 10 },
      ...limits(),
    } as const;
    const outcome = await cron.run(options, async ({ attempt, signal }) => {
      if (attempt < 3) throw new Error("not yet");
      await sleep(9 * minute());
      return signal.aborted;
    });
    expect(outcome).toMatchObject({ outcome: "ran", attempt: 3, result: false });
    expect(network.requests.length).toBeLessThanOrEqual(30);
  });

  it("once() stays within maxRequests while waiting minutes for another caller's result", async () => {
    const key = f.name();
    const { once, network } = await warmClient();
    const began = gate();
    const first = cronClient(f).once(key, async () => {
      began.open();
      await sleep(4.5 * minute());
      return "done";
    });
    await began.opened;
    expect(await once(key, () => "again", limits())).toEqual({ outcome: "remembered", result: "done" });
    expect(network.requests.length).toBeLessThanOrEqual(30);
    await first;
  });

  it("cron.run rejects before sending a request if ttlMs needs more renewals than maxRequests allows", async () => {
    const { cron, network } = cronClient(f);
    const options = { job: "a", occurrence: "a", lockAtMostForMs: 600_000, ttlMs: 30_000, maxRequests: 30 };
    await expect(cron.run(options, () => {})).rejects.toThrow("omit ttlMs or set it to at least 257143");
    expect(network.requests).toEqual([]);
  });
});
