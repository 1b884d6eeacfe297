import { expect, it } from "vitest";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { readState } from "../waiting/waiter-and-queue-helpers.ts";

/** The calls for each lock kind. The first call leaves the lock in use. */
const kinds: Record<string, (locks: Locks, name: string) => (() => Promise<unknown>)[]> = {
  mutex: (locks, name) => {
    const election = locks.election(name);
    return [
      () => locks.tryAcquire(name),
      () => locks.acquire(name),
      () => locks.acquireAll([name, `${name}-2`]),
      () => election.campaign(),
      () => election.leader(),
      () => election.observe()[Symbol.asyncIterator]().next(),
    ];
  },
  readwrite: (locks, name) => {
    const { read, write } = locks.readWrite(name);
    return [() => write.tryAcquire(), () => write.acquire(), () => read.acquire()];
  },
  semaphore: (locks, name) => {
    const semaphore = locks.semaphore(name, { permits: 1 });
    return [() => semaphore.tryAcquire(), () => semaphore.acquire(), () => semaphore.resize(3)];
  },
  latch: (locks, name) => {
    const latch = locks.latch(name, { count: 2, keepMs: 3_600_000 });
    return [() => latch.countDown(), () => latch.remaining(), () => latch.wait()];
  },
};
const pairs = Object.keys(kinds).flatMap((used) =>
  Object.keys(kinds)
    .filter((other) => other !== used)
    .map((other) => [used, other] as const),
);

onEveryEngine("P11 a name can be used by only one kind of lock", (fixture) => {
  it.each(pairs)("P11 a %s cannot be used as a %s, and the attempt changes nothing", async (used, other) => {
    const name = fixture.name();
    const { locks } = fixture.client();
    await kinds[used]?.(locks, name)[0]?.();
    const state = async () => {
      if (used === "latch") return locks.latch(name, { count: 2, keepMs: 3_600_000 }).remaining();
      const { kind, used: weight, waiting, lastFence } = await readState(fixture, name);
      return { kind, weight, waiting, lastFence };
    };
    const before = await state();
    const reason = used === "latch" ? "in use by something that is not a lock" : `in use as a ${used}`;
    const mismatch = { code: "kind-mismatch", message: expect.stringContaining(reason) };
    for (const call of kinds[other]?.(locks, name) ?? [])
      await expect(call(), String(call)).rejects.toMatchObject(mismatch);
    expect(await state()).toEqual(before);
  });

  it("P11 a latch cannot be inspected, listed or force-released as a lock", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    await locks.latch(name, { count: 2, keepMs: 3_600_000 }).countDown();
    await expect(locks.inspect(name)).rejects.toMatchObject({ code: "kind-mismatch" });
    await expect(locks.forceRelease(name)).rejects.toMatchObject({ code: "kind-mismatch" });
    expect((await locks.list({ prefix: name })).locks).toEqual([]);
  });

  it("P11 acquireAll rejects and acquires nothing if one of the names is in use as a semaphore", async () => {
    const names = [fixture.name(), fixture.name()];
    const { locks } = fixture.client();
    await locks.semaphore(names[1] as string, { permits: 1 }).acquire();
    await expect(locks.acquireAll(names)).rejects.toThrow(`"${names[1]}" is in use as a semaphore`);
    expect((await readState(fixture, names[0] as string)).held).toBe(false);
  });

  it.each(["mutex", "readwrite", "semaphore", "latch"])(
    "P11 an unused name can still become a %s after inspect(), list(), and forceRelease()",
    async (kind) => {
      const name = fixture.name();
      const { locks } = fixture.client();
      expect(await locks.forceRelease(name)).toBe(false);
      expect(await locks.inspect(name)).toMatchObject({ kind: undefined, held: false, lastFence: 0 });
      await locks.list({ prefix: name });
      expect(await kinds[kind]?.(locks, name)[0]?.()).not.toBeNull();
    },
  );
});
