import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { KEY, type RunningService, startService } from "./start-lock-service.ts";

// A lease from the service must last its full TTL on the server without further requests.

let service: RunningService;
beforeAll(async () => {
  service = await startService({ history: {} });
});
afterAll(() => service[Symbol.asyncDispose]());

const ttlMs = 600_000;
const SOON = { timeout: 20_000 };

async function request(path: string, body?: object) {
  const headers = { authorization: `Bearer ${KEY}`, "content-type": "application/json" };
  const init = body ? { method: "POST", headers, body: JSON.stringify(body) } : { headers };
  return JSON.parse(await (await fetch(`${service.url}/v1/${path}`, init)).text());
}

/** Queues `wait` behind a holder and returns its result after the handover. */
async function afterWaiting<T>(
  name: string,
  wait: () => Promise<T>,
  hold = () => service.directLocks.acquire(name),
) {
  const holder = await hold();
  const waiting = wait();
  await vi.waitFor(async () => expect((await service.directLocks.inspect(name)).waiting).toBe(1), SOON);
  await holder.release();
  return waiting;
}

async function expectWholeLease(name: string): Promise<void> {
  const { holders } = await service.directLocks.inspect(name);
  expect(holders).toHaveLength(1);
  expect((holders[0]?.expiresAt ?? 0) - Date.now()).toBeGreaterThan(ttlMs - 30_000);
}

describe("an HTTP acquire request that waited in the queue", () => {
  it.each([
    [{ kind: "mutex" }, (name: string) => service.directLocks.acquire(name)],
    [{ kind: "read" }, (name: string) => service.directLocks.readWrite(name).write.acquire()],
    [
      { kind: "semaphore", permits: 1 },
      (name: string) => service.directLocks.semaphore(name, { permits: 1 }).acquire(),
    ],
  ])("gets the full TTL and keeps the caller's owner token for %j", async (kind, lock) => {
    const name = service.name();
    const owner = "the-callers-own-token";
    const wait = () => request(`locks/${name}/acquire`, { ...kind, ttlMs, owner, waitMs: 25_000 });
    const { lease } = await afterWaiting(name, wait, () => lock(name));
    expect(lease).toMatchObject({ owner, remainingMs: expect.toSatisfy((ms) => ms > ttlMs - 30_000) });
    await expectWholeLease(name);
    expect(await request(`locks/${name}/release`, { owner })).toEqual({ outcome: "released" });
  });

  it("gets the full TTL on every lock if it requested multiple locks", async () => {
    const names = [service.name(), service.name()];
    await afterWaiting(names[1] ?? "", () => request("leases/acquire", { names, ttlMs, waitMs: 25_000 }));
    for (const name of names) await expectWholeLease(name);
  });
});

describe("a client that waited in the queue", () => {
  it("gets the full TTL, even if its network fails right after it acquires the lock", async () => {
    const name = service.name();
    let isCut = false;
    const { client } = service.client({
      fetch: (...args) => (isCut ? Promise.reject(new TypeError("cut")) : fetch(...args)),
    });
    await afterWaiting(name, () => client.acquire(name, { ttlMs, waitMs: 60_000, renew: false }));
    isCut = true;
    await expectWholeLease(name);
    isCut = false;
  });

  it.each([ttlMs, 10_000])(
    "is recorded as acquired only once in the history, with ttlMs %i and claimMs 10000",
    async (ttlMs) => {
      const name = service.name();
      const { client } = service.client();
      const lease = await afterWaiting(name, () =>
        client.acquire(name, { ttlMs, claimMs: 10_000, waitMs: 60_000 }),
      );
      await lease.release();
      const types = async () =>
        (await request(`history?name=${name}`)).events.map(({ type }: { type: string }) => type);
      await vi.waitFor(async () => expect(await types()).toContain("released"), SOON);
      expect(await types()).toEqual(["queued", "acquired", "released"]);
    },
  );
});
