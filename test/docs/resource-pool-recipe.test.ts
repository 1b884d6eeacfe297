import { expect, it, vi } from "vitest";
import { createLocks, type Lease, LockTimeoutError } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { loadSample, QUIET, useEmptyDatabase } from "./recipe-helpers.ts";

const sample = await loadSample("resource-pool");
const KEY_IDS = ["key-1", "key-2", "key-3", "key-4"];
const lockOf = (keyId: string) => `signing-key:${keyId}`;

type Sign = (keyId: string) => Promise<void>;

/** Makes 40 calls, of which the first is slow. Counts their outcomes, and the times that a key was shared. */
async function signForty(call: (sign: Sign, index: number) => Promise<unknown>) {
  const counts = { fulfilled: 0, rejected: 0, shared: 0 };
  const inUse = new Set<string>();
  const signFor = (ms: number) => async (keyId: string) => {
    if (inUse.has(keyId)) counts.shared++;
    inUse.add(keyId);
    await sleep(ms);
    inUse.delete(keyId);
  };
  const calls = Array.from({ length: 40 }, (_, index) =>
    sleep(index * 10).then(() => call(signFor(index === 0 ? 50_000 : 200), index)),
  );
  for (const { status } of await Promise.allSettled(calls)) counts[status]++;
  return counts;
}

onEveryEngine("the resource pool sample", (f) => {
  useEmptyDatabase(f);

  it("serves all 40 calls despite a slow holder, where a lock chosen per call times out 9", async () => {
    const { locks } = f.client();
    const withChosenKey = (sign: Sign, index: number) => {
      const keyId = KEY_IDS[index % KEY_IDS.length] ?? "";
      return locks.request(lockOf(keyId), { waitMs: 30_000 }, () => sign(keyId));
    };
    expect(await signForty(withChosenKey)).toEqual({ fulfilled: 31, rejected: 9, shared: 0 });

    const servers = [await sample(QUIET), await sample(QUIET), await sample(QUIET)];
    const withAnyKey = (sign: Sign, index: number) => servers[index % servers.length].withSigningKey(sign);
    expect(await signForty(withAnyKey)).toEqual({ fulfilled: 40, rejected: 0, shared: 0 });
  });

  it("aborts hung calls, and recovers their keys and permits even if they ignore the signal", async () => {
    const { withSigningKey } = await sample(QUIET);
    const signals: AbortSignal[] = [];
    const hang = (_: string, { signal }: Lease) => new Promise(() => signals.push(signal));
    for (const _ of KEY_IDS) withSigningKey(hang).catch(() => {});
    await sleep(55_000);
    expect(signals.map(({ aborted }) => aborted)).toEqual(KEY_IDS.map(() => false));
    await sleep(10_000);
    expect(signals.map(({ aborted }) => aborted)).toEqual(KEY_IDS.map(() => true));
    expect(await signForty(withSigningKey)).toEqual({ fulfilled: 40, rejected: 0, shared: 0 });
  });

  it("frees the key before the permit, even if the work throws", async () => {
    const released: string[] = [];
    const onEvent = (event: { type: string; name?: string }) => {
      if (event.type === "released") released.push(`${event.name}`);
    };
    const holdfast = { LockTimeoutError, createLocks: () => createLocks({ onEvent }) };
    const { withSigningKey } = await sample({ ...QUIET, modules: { holdfast } });
    await expect(withSigningKey(() => Promise.reject(new Error("no signature")))).rejects.toThrow(
      "no signature",
    );
    expect(released).toEqual([lockOf("key-1"), "signing-keys"]);
  });

  it("waits for a crashed holder's key if its permit expires first", async () => {
    const { locks, slots, withSigningKey } = await sample(QUIET);
    for (const keyId of KEY_IDS.slice(1)) await Promise.all([slots.acquire(), locks.acquire(lockOf(keyId))]);
    await slots.acquire({ ttlMs: 20_000 });
    const crashed: Lease = await locks.acquire(lockOf("key-1"), { ttlMs: 30_000 });
    expect(await withSigningKey(async (keyId: string) => [keyId, crashed.remainingMs()])).toEqual([
      "key-1",
      0,
    ]);
  });

  it("finds a key that became free after it was tried", async () => {
    const { locks } = f.client();
    const [first] = await Promise.all(KEY_IDS.map((keyId) => locks.acquire(lockOf(keyId))));
    const holdfast = {
      LockTimeoutError,
      createLocks() {
        const client = createLocks();
        const request = (...args: Parameters<typeof client.request>) =>
          client.request(...args).finally(() => first?.release());
        return { ...client, request };
      },
    };
    const { withSigningKey } = await sample({ ...QUIET, modules: { holdfast } });
    expect(await withSigningKey(async (keyId: string) => keyId)).toBe("key-1");
  });

  it.each([
    ["permit", (app: { slots: { acquire(): unknown } }) => app.slots.acquire()],
    ["key", (_: unknown, keyId: string) => f.client().locks.acquire(lockOf(keyId))],
  ])("times out after a minute and keeps no permit if every %s stays held", async (kind, hold) => {
    const app = await sample(QUIET);
    for (const keyId of KEY_IDS) await hold(app, keyId);
    const startedAt = Date.now();
    await expect(app.withSigningKey(async () => "signed")).rejects.toMatchObject({ name: "TimeoutError" });
    expect(Date.now() - startedAt).toBeGreaterThanOrEqual(60_000);
    expect(Date.now() - startedAt, "at most one more delay").toBeLessThan(64_100);
    expect((await app.locks.inspect("signing-keys")).used).toBe(kind === "permit" ? KEY_IDS.length : 0);
  });

  it("shares no key, and rejects only the calls that held them, if the permits are lost", async () => {
    const { withSigningKey } = await sample(QUIET);
    const revoked = sleep(100).then(() => f.client().locks.forceRelease("signing-keys"));
    expect(await signForty(withSigningKey)).toEqual({ fulfilled: 36, rejected: 4, shared: 0 });
    expect(await revoked).toBe(true);
  });

  it("aborts the work and rejects if the key's lease is lost", async () => {
    const { locks, withSigningKey } = await sample(QUIET);
    let wasAborted = false;
    const signing = withSigningKey(async (keyId: string, { signal }: Lease) => {
      await f.client().locks.forceRelease(lockOf(keyId));
      await sleep(15_000);
      wasAborted = signal.aborted;
    });
    await expect(signing).rejects.toMatchObject({ code: "lost" });
    expect(wasAborted).toBe(true);
    expect((await locks.inspect("signing-keys")).held).toBe(false);
  });

  it("rejects if the key's lock is lost before a renewal can notice", async () => {
    const { withSigningKey } = await sample(QUIET);
    const signing = withSigningKey((keyId: string) => f.client().locks.forceRelease(lockOf(keyId)));
    await expect(signing).rejects.toMatchObject({ code: "lost" });
  });

  it("doesn't repeat the work with another key if the work itself times out on a lock", async () => {
    const { locks, withSigningKey } = await sample(QUIET);
    await locks.acquire("account");
    const sign = vi.fn(() => locks.request("account", { waitMs: 0 }, () => "signed"));
    await expect(withSigningKey(sign)).rejects.toBeInstanceOf(LockTimeoutError);
    expect(sign).toHaveBeenCalledOnce();
  });

  it("tries the keys at most seven times while one outlasts its permit by 10 seconds", async () => {
    for (const keyId of KEY_IDS) await f.client().locks.acquire(lockOf(keyId), { ttlMs: 10_000 });
    const { locks, withSigningKey } = await sample(QUIET);
    const request = vi.spyOn(locks, "request");
    expect(await withSigningKey(async () => "signed")).toBe("signed");
    expect(request.mock.calls.length).toBeGreaterThan(KEY_IDS.length);
    expect(request.mock.calls.length).toBeLessThanOrEqual(7 * KEY_IDS.length);
  });

  it("rejects without running the work if a key's request fails for another reason", async () => {
    await f.client().locks.semaphore(lockOf("key-1"), { permits: 2 }).acquire();
    const { withSigningKey } = await sample(QUIET);
    const sign = vi.fn();
    await expect(withSigningKey(sign)).rejects.toMatchObject({ code: "kind-mismatch" });
    expect(sign).not.toHaveBeenCalled();
  });

  it("lets the work finish if the client closes", async () => {
    const { locks, withSigningKey } = await sample(QUIET);
    const signing = withSigningKey((_: string, { signal }: Lease) => sleep(3000).then(() => signal.aborted));
    await sleep(1000);
    await locks.close();
    expect(await signing).toBe(false);
    for (const name of ["signing-keys", lockOf("key-1")])
      expect((await f.client().locks.inspect(name)).held).toBe(false);
  });
});
