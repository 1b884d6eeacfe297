import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { createRandom } from "../../packages/dev/testing/seeded-random.ts";
import { STALL_MS } from "../support/timing-tolerance.ts";
import { KEY, type RunningService, startService } from "./start-lock-service.ts";

// Tests the client under network and service failures.

describe("the lock service client under network and service failures", () => {
  let service: RunningService;
  beforeAll(async () => {
    service = await startService();
  });
  afterEach(() => service.gateway.faults.clear());
  afterAll(() => service?.[Symbol.asyncDispose]());
  const retry = { minDelayMs: 5, maxDelayMs: 20 };
  const free = (name: string) =>
    vi.waitFor(async () => {
      const { held, waiting } = await service.directLocks.inspect(name);
      expect([held, waiting]).toEqual([false, 0]);
    }, 5000);

  const untilWaiting = (name: string) =>
    vi.waitFor(async () => expect((await service.directLocks.inspect(name)).waiting).toBe(1), 5000);

  it.each(["drop-request", "drop-reply", "duplicate"] as const)(
    "P3 acquire, extend, release, steal, and forceRelease each succeed despite a %s fault",
    async (action) => {
      const name = service.name();
      const { client, network } = service.client({ retry });
      const each = { action, times: 1 } as const;
      network.fail(each);
      const lease = await client.acquire(name, { ttlMs: 20_000 });
      expect((await service.directLocks.inspect(name)).holders).toMatchObject([{ fence: lease.fence }]);
      network.fail(each);
      expect(await lease.extend(30_000)).toBeGreaterThan(25_000);
      network.fail(each);
      expect(await lease.release()).toBe("released");
      await free(name);
      const stuck = await client.acquire(name);
      const waiter = service.client({ retry });
      waiter.network.fail(each);
      const next = waiter.client.acquire(name, { steal: true });
      expect((await next).fence).toBeGreaterThan(stuck.fence);
      // A retried request must not revoke the next holder's lease.
      const holder = service.directLocks.acquire(name);
      await untilWaiting(name);
      network.clear();
      // The first request only reads the lock.
      network.fail({ ...each, when: (_, index) => index === 1 });
      expect(await client.forceRelease(name)).toBe(true);
      expect(await (await holder).extend()).toBeGreaterThan(0);
    },
  );

  it("P1 P2 leases never overlap and fencing tokens increase, with faults in a third of all requests and responses", async () => {
    const name = service.name();
    let inside = 0;
    let last = 0;
    let grants = 0;
    const contender = async (seed: number) => {
      const { client, network } = service.client({ timeoutMs: 400, retry: { ...retry, retries: 10 } });
      const random = createRandom(seed, "faults");
      const times = Number.POSITIVE_INFINITY;
      for (const action of ["drop-request", "drop-reply", "duplicate"] as const)
        network.fail({ action, times, when: () => random.chance(0.08) });
      network.fail({ action: "status", afterExecuting: true, times, when: () => random.chance(0.05) });
      network.fail({ action: "hang", afterExecuting: true, times, when: () => random.chance(0.03) });
      for (let round = 0; round < 6; round++) {
        const lease = await client
          .acquire(name, { ttlMs: 3000, waitMs: 20_000, claimMs: 1000 })
          .catch((error) => (error.code === "unavailable" ? undefined : Promise.reject(error)));
        if (!lease) continue;
        expect(lease.fence).toBeGreaterThan(last);
        last = lease.fence;
        expect(++inside).toBe(1);
        await sleep(2);
        inside--;
        grants++;
        await lease.release().catch(() => {});
      }
      network.clear();
    };
    await Promise.all([1, 2, 3, 4].map(contender));
    expect(grants).toBeGreaterThan(16);
    await free(name);
  });

  it("retries 429 and 5xx responses, honors Retry-After, and emits an event for each retry", async () => {
    const name = service.name();
    const { client, network, events } = service.client({ retry });
    network.fail({ action: "status", status: 429, headers: { "retry-after": "1" } });
    network.fail({ action: "status", status: 502, when: (_, index) => index === 1 });
    const started = performance.now();
    const lease = await client.acquire(name);
    expect(performance.now() - started).toBeGreaterThan(990);
    expect(events.filter(({ type }) => type === "retried")).toMatchObject([
      { names: [name], during: "acquire", attempt: 1, delayMs: 1000, reason: "status" },
      { attempt: 2, reason: "status" },
    ]);
    await lease.release();
  });

  it("P4 an acquire with no response rejects with unavailable on time and leaves the lock free", async () => {
    const name = service.name();
    const { client, network } = service.client({ retry, timeoutMs: 300 });
    network.fail({ action: "hang", afterExecuting: true, times: 4 });
    const started = performance.now();
    await expect(client.acquire(name, { ttlMs: 60_000, waitMs: 700 })).rejects.toMatchObject({
      code: "unavailable",
    });
    expect(performance.now() - started).toBeLessThan(1500 + STALL_MS);
    await free(name);
  });

  it("P4 a request that arrives after its attempt was canceled gets no lease", async () => {
    const name = service.name();
    const { client, network } = service.client({ retry: { retries: 0 }, timeoutMs: 200 });
    network.fail({ action: "delay-request", delayMs: 600 });
    await expect(client.tryAcquire(name, { ttlMs: 60_000 })).rejects.toMatchObject({ code: "unavailable" });
    await vi.waitFor(() => expect(network.requests.length).toBe(2), 3000);
    await sleep(700);
    expect((await service.directLocks.inspect(name)).held).toBe(false);
  });

  it("a waiter reopens a broken notification stream, and polls if it can't open one", async () => {
    const name = service.name();
    const held = await service.directLocks.acquire(name, { ttlMs: 60_000 });
    const isStream = (url: string) => url.endsWith("/v1/wake-ups");
    const cuts: (() => void)[] = [];
    const { client } = service.client({
      fetch: async (input, init) => {
        if (!isStream(String(input))) return fetch(input, init);
        const cut = new AbortController();
        const ends = [cut.signal, ...(init?.signal ? [init.signal] : [])];
        const answer = await fetch(input, { ...init, signal: AbortSignal.any(ends) });
        // Count the stream as open after its `open` event.
        void answer
          .clone()
          .body?.getReader()
          .read()
          .then(() => cuts.push(() => cut.abort()));
        return answer;
      },
    });
    const waiting = client.acquire(name, { waitMs: 15_000 });
    await vi.waitFor(() => expect(cuts.length).toBe(1), 5000);
    await untilWaiting(name);
    cuts[0]?.();
    await vi.waitFor(() => expect(cuts.length).toBe(2), 5000);
    await held.release();
    expect(await (await waiting).release()).toBe("released");

    const deaf = service.client({
      fetch: async (input, init) => (isStream(String(input)) ? Response.error() : fetch(input, init)),
    });
    const again = await service.directLocks.acquire(name);
    const looking = deaf.client.acquire(name, { waitMs: 15_000 });
    await untilWaiting(name);
    await again.release();
    await (await looking).release();
  });

  it("acquire rejects with unavailable if a 200 response doesn't contain a valid lease", async () => {
    const endless = '{"lease":{"fence":1,"remainingMs":9e9,"owner":"x","storeTime":1}}';
    for (const body of ["", "<html>", "null", "[]", '{"lease":{}}', endless]) {
      const { client } = service.client({ retry: { retries: 0 }, fetch: async () => new Response(body) });
      await expect(client.acquire("x"), body).rejects.toMatchObject({ code: "unavailable" });
    }
  });

  it("the error suggests checking the URL if the url option has the wrong path", async () => {
    const { client } = service.client({ url: `${service.url}/v1` });
    await expect(client.acquire("x")).rejects.toThrow(/check that the URL/);
  });

  it("P10 errors contain no token, attempt ID, or query string, and redirects aren't followed", async () => {
    const seen: string[] = [];
    const echo: typeof fetch = async (input, init) => {
      seen.push(String(input));
      expect(init?.redirect).toBe("manual");
      const said = `${input} ${new Headers(init?.headers).get("authorization")} ${init?.body}`;
      return Response.json(
        { title: said, detail: said, errors: [{ field: said, detail: said }] },
        { status },
      );
    };
    let status = 400;
    for (status of [302, 400, 401, 403, 404, 409, 413, 422, 503]) {
      const { client } = service.client({ retry: { retries: 0 }, fetch: echo });
      const error = await client
        .acquire("some-name", { attemptId: "attempt-secret" })
        .catch((error) => error);
      expect(error.code, `${status}`).toMatch(/^(unauthorized|refused|invalid-argument|unavailable)$/);
      const listed = await client.list({ prefix: "prefix-secret" }).catch((error) => error);
      for (const text of [String(error), error.stack, JSON.stringify(error), String(listed)])
        expect(text).not.toMatch(new RegExp(`${KEY}|attempt-secret|prefix-secret|Bearer`));
    }
    expect(seen.length).toBeGreaterThan(9);
  });

  it("close() releases leases, cancels waits, and makes later calls reject", async () => {
    const [name, other] = [service.name(), service.name()];
    const { client } = service.client();
    const lease = await client.acquire(name, { ttlMs: 60_000 });
    const held = await service.directLocks.acquire(other, { ttlMs: 60_000 });
    const latch = client.latch(service.name(), { count: 1, keepMs: 3_600_000 });
    const waits = Promise.allSettled([client.acquire(other, { waitMs: 60_000 }), latch.wait()]);
    await untilWaiting(other);
    void client.close();
    await client.close();
    expect(lease.signal.reason).toMatchObject({ code: "lost", reason: "taken" });
    expect((await service.directLocks.inspect(name)).held).toBe(false);
    expect((await service.directLocks.inspect(other)).waiting).toBe(0);
    const later = await Promise.allSettled([client.acquire(name), client.inspect(name), latch.countDown()]);
    for (const ended of [...(await waits), ...later])
      expect(ended).toMatchObject({ status: "rejected", reason: { code: "invalid-argument" } });
    await client.close();
    await held.release();
  });

  it("releaseAll() releases acquired and adopted leases, and leaves the client usable", async () => {
    const [name, other] = [service.name(), service.name()];
    const { client } = service.client();
    const lease = await client.acquireAll([name, `${name}-2`], { ttlMs: 60_000 });
    const theirs = await service.client().client.acquire(other, { ttlMs: 60_000 });
    client.adopt(theirs.handOver());
    await client.releaseAll();
    expect(lease.signal.aborted).toBe(true);
    for (const one of [name, `${name}-2`, other])
      expect((await service.directLocks.inspect(one)).held).toBe(false);
    expect(await (await client.acquire(name)).release()).toBe("released");
  });
});
