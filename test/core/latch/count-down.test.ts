import { expect, it, vi } from "vitest";
import { type Client, onEveryEngine } from "../../support/fixture.ts";
import { lockRecordKey } from "../../support/redis-server-state.ts";
import { lastRequest, polling } from "../waiting/waiter-and-queue-helpers.ts";

const LONG = { waitMs: 15_000 };

onEveryEngine("latch: opening", (f) => {
  it("returns the remaining count, opens at zero, and stays open if it is counted down further", async () => {
    const latch = f.client().locks.latch(f.name(), { count: 5, keepMs: 3_600_000 });
    expect(await latch.remaining()).toBe(5);
    expect(await latch.countDown()).toBe(4);
    expect(await latch.countDown(2)).toBe(2);
    expect(await latch.remaining()).toBe(2);
    for (const n of [100, 1, 2]) expect(await latch.countDown(n)).toBe(0);
    expect(await latch.remaining()).toBe(0);
    await latch.wait();
  });

  it("rejects calls whose count option differs from the existing latch's, and doesn't count down", async () => {
    const name = f.name();
    const { locks } = f.client();
    const latch = locks.latch(name, { count: 3, keepMs: 3_600_000 });
    await latch.countDown();
    const other = locks.latch(name, { count: 4, keepMs: 3_600_000 });
    for (const call of [() => other.countDown(), () => other.remaining(), () => other.wait()])
      await expect(call()).rejects.toThrow(/as a latch of capacity 3/);
    expect(await latch.remaining()).toBe(2);
  });

  it.each<[string, () => Client]>([
    ["are notified", () => f.client()],
    ["poll", () => polling(f)],
  ])("resolves for all waiters that %s", async (_, client) => {
    const name = f.name();
    const count = 3;
    const opened: number[] = [];
    const waits = Array.from({ length: 8 }, async (_, i) => {
      const { locks } = client();
      await locks.latch(name, { count, keepMs: 3_600_000 }).wait(LONG);
      opened.push(i);
    });
    await f.client().locks.latch(name, { count, keepMs: 3_600_000 }).countDown();
    await f.client().locks.latch(name, { count, keepMs: 3_600_000 }).countDown();
    const { locks, network } = client();
    const late = locks.latch(name, { count, keepMs: 3_600_000 });
    const last = late.wait(LONG);
    await vi.waitFor(() => expect(network.requests.length).toBeGreaterThan(1));
    expect(opened).toEqual([]);

    expect(await f.client().locks.latch(name, { count, keepMs: 3_600_000 }).countDown()).toBe(0);
    await Promise.all([...waits, last]);
    expect(opened).toHaveLength(8);
  });

  it("concurrent wait() calls on one latch object share one notification stream", async () => {
    const name = f.name();
    const { locks, network } = f.client();
    const latch = locks.latch(name, { count: 1, keepMs: 3_600_000 });
    const waits = Array.from({ length: 5 }, () => latch.wait(LONG));
    const streams = () => network.requests.filter(({ url }) => url.includes("/subscribe/")).length;
    await vi.waitFor(() => expect(streams()).toBe(1));
    await f.client().locks.latch(name, { count: 1, keepMs: 3_600_000 }).countDown();
    await Promise.all(waits);
    expect(streams()).toBe(1);
  });

  it("wait() on an open latch resolves with one request and no stream", async () => {
    const name = f.name();
    await f.client().locks.latch(name, { count: 2, keepMs: 3_600_000 }).countDown(2);
    const { locks, network } = await f.warmClient();
    const latch = locks.latch(name, { count: 2, keepMs: 3_600_000 });
    await latch.remaining();
    network.clear();
    await latch.wait(LONG);
    await latch.wait({ waitMs: 0 });
    expect(network.requests.map(({ commands }) => commands[0]?.[0])).toEqual(["EVALSHA", "EVALSHA"]);
  });
});

const isScript = (commands: readonly (readonly string[])[]) => commands[0]?.[0]?.startsWith("EVAL") === true;

onEveryEngine("latch: retries (P3) and key expiry (P9)", (f) => {
  /** Creates a client with the latch script already loaded, so each call takes one request. */
  async function warm(): Promise<Client> {
    const client = await f.warmClient();
    await client.locks.latch(f.name(), { count: 1, keepMs: 3_600_000 }).remaining();
    client.network.clear();
    return client;
  }

  it("P3 a countDown whose reply is lost counts once and returns the correct remaining count", async () => {
    const { locks, network, events } = await warm();
    const latch = locks.latch(f.name(), { count: 3, keepMs: 3_600_000 });
    network.fail({ action: "drop-reply" });
    expect(await latch.countDown()).toBe(2);
    expect(network.requests).toHaveLength(2);
    expect(events.map((event) => event.type === "retried" && event.during)).toEqual(["latch"]);
    expect(await latch.remaining()).toBe(2);
  });

  it("P3 a delayed duplicate of a countDown request has no effect, before or after the latch opens", async () => {
    const name = f.name();
    const { locks, network } = await warm();
    const latch = locks.latch(name, { count: 2, keepMs: 3_600_000 });
    await latch.countDown();
    await f.deliver(lastRequest({ network }));
    expect(await latch.remaining()).toBe(1);
    expect(await latch.countDown()).toBe(0);
    for (const request of network.requests.filter(({ commands }) => isScript(commands)))
      await f.deliver(request);
    expect(await latch.remaining()).toBe(0);
  });

  it("P3 a countDown with a duplicate attemptId returns its original result, even after the latch opens", async () => {
    const { locks } = f.client();
    const latch = locks.latch(f.name(), { count: 2, keepMs: 3_600_000 });
    const answers = async () => [
      await latch.countDown(1, { attemptId: "first-job" }),
      await latch.countDown(1, { attemptId: "second-job" }),
    ];
    expect(await answers()).toEqual([1, 0]);
    expect(await answers()).toEqual([1, 0]);
  });

  it("P12 throws if keepMs is missing", () => {
    // @ts-expect-error: `keepMs` is required.
    expect(() => f.client().locks.latch(f.name(), { count: 2 })).toThrow("a latch needs the keepMs option");
    expect(() => f.client().locks.latch(f.name(), { count: 2, keepMs: 1000 })).not.toThrow();
  });

  it("P9 stores no key until the first countDown, and then one key with a TTL", async () => {
    const name = f.name();
    const keys = async () => (await f.gateway.command("KEYS", `holdfast:{${name}}*`)) as string[];
    const latch = f.client().locks.latch(name, { count: 2, keepMs: 5000 });
    await latch.remaining();
    await latch.wait({ waitMs: 0 }).catch(() => {});
    expect(await keys()).toEqual([]);
    for (const left of [1, 0]) {
      expect(await latch.countDown()).toBe(left);
      expect(await keys()).toEqual([lockRecordKey(name)]);
      const ttl = (await f.gateway.command("PTTL", lockRecordKey(name))) as number;
      expect(ttl).toBeGreaterThan(3000);
      expect(ttl).toBeLessThanOrEqual(5000);
    }
  });

  it("P9 the key's TTL uses the longest keepMs, and isn't extended after the latch opens", async () => {
    const name = f.name();
    const ttl = async () => (await f.gateway.command("PTTL", lockRecordKey(name))) as number;
    const [short, long] = [2000, 60_000].map((keepMs) => f.client().locks.latch(name, { count: 2, keepMs }));
    await short?.countDown();
    await long?.wait({ waitMs: 0 }).catch(() => {});
    await short?.countDown();
    expect(await ttl()).toBeGreaterThan(50_000);
    await f.gateway.command("PEXPIRE", lockRecordKey(name), "30000");
    await long?.countDown();
    await long?.wait();
    expect(await ttl()).toBeLessThanOrEqual(30_000);
  });
});
