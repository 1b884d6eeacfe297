import { expect, it } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { FOR_A_DAY, MINUTE_MS, sleep, startScene } from "./scene.ts";

onEveryEngine("alerts that come again", (fixture) => {
  it.each([1, 3])("a shared hold is resolved beside %i others, and the next is reported", async (count) => {
    const scene = await startScene(fixture);
    const pool = scene.locks().semaphore("pool", { permits: 20 });
    const first = await pool.acquire({ ...FOR_A_DAY, metadata: { host: "stuck-1" } });
    await sleep(61 * MINUTE_MS);
    await scene.minutes(1);
    for (let i = 0; i < count; i++) await pool.acquire({ ...FOR_A_DAY, metadata: { host: "stuck-2" } });
    await first.release();
    await scene.minutes(6);
    expect(scene.resolved).toMatchObject([{ text: expect.stringContaining("stuck-1") }]);
    await sleep(55 * MINUTE_MS);
    await scene.minutes(1);
    expect(scene.alerts.map(({ text }) => /stuck-\d/.exec(text)?.[0])).toEqual(["stuck-1", "stuck-2"]);
  });

  it("each shared hold has its own id, since receivers drop a message whose id they know", async () => {
    const scene = await startScene(fixture);
    for (let i = 0; i < 2; i++) {
      const lease = await scene.locks().semaphore("pool", { permits: 20 }).acquire(FOR_A_DAY);
      await sleep(61 * MINUTE_MS);
      await scene.minutes(1);
      await lease.release();
      await scene.minutes(6);
    }
    const ids = scene.alerts.map(({ id }) => id);
    expect(new Set(ids).size).toBe(2);
    expect(scene.resolved.map(({ id }) => id)).toEqual(ids);
  });

  it("a job that runs at every check is resolved by a success, and its next failure is reported", async () => {
    const scene = await startScene(fixture);
    await scene.fail("sync");
    await scene.minutes(1);
    const run = (occurrence: string, work: () => Promise<void>) =>
      scene.cron().run({ job: "sync", occurrence, throwOnFailure: false }, work);
    await run("second", () => scene.minutes(17));
    expect(scene.resolved).toEqual([]);
    await run("third", () => scene.minutes(17));
    expect(scene.resolved).toMatchObject([{ rule: "failed", name: "sync" }]);
    await run("fourth", () => Promise.reject(new Error("no route")));
    await scene.minutes(1);
    expect(scene.alerts.slice(1)).toMatchObject([{ text: expect.stringContaining("no route") }]);
  });

  it("a long wait keeps its id in each retry, however long the database takes to answer", async () => {
    const scene = await startScene(fixture);
    await scene.locks().acquire("report", FOR_A_DAY);
    const stop = new AbortController();
    const waiting = scene.locks().acquire("report", { waitMs: 60 * MINUTE_MS, signal: stop.signal });
    const send = globalThis.fetch;
    const ids: string[] = [];
    globalThis.fetch = async (input, init) => {
      const id = new Headers(init?.headers).get("webhook-id");
      if (id !== null) ids.push(id);
      const answer = id === null ? await send(input, init) : new Response(null, { status: 500 });
      await sleep(3 * ids.length);
      return answer;
    };
    await scene.minutes(8);
    stop.abort();
    await expect(waiting).rejects.toThrow();
    expect(ids.length).toBeGreaterThan(1);
    expect(new Set(ids).size).toBe(1);
  });
});
