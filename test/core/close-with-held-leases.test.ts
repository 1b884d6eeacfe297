import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeEach, describe, expect, it, type MockInstance, vi } from "vitest";
import type { Locks } from "../../packages/sdk/core/index.ts";
import { onEveryRoute } from "../support/lock-routes.ts";

interface Holder {
  readonly signal: AbortSignal;
  release(): Promise<unknown>;
}

const HOLDERS: Readonly<Record<string, (locks: Locks, other: Locks) => Promise<Holder>>> = {
  "an acquired lease": (locks) => locks.acquire("a"),
  "a multi-lock lease": (locks) => locks.acquireAll(["a", "b"]),
  "an adopted lease": async (locks, other) =>
    locks.adopt((await other.acquire("a")).handOver(), { renew: true }),
  async "a leadership"(locks) {
    const { signal, resign } = await locks.election("a").campaign();
    return { signal, release: resign };
  },
};

let warn: MockInstance<typeof console.warn>;
beforeEach(() => {
  warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  return () => warn.mockRestore();
});

onEveryRoute("close()", ({ connect }) => {
  const isHeld = async () => (await connect().inspect("a")).held;

  describe.each(Object.entries(HOLDERS))("with %s", (_, hold) => {
    it.each([
      { stopMs: 3000, deadline: "the default deadline", until: undefined },
      { stopMs: 45_000, deadline: "until", until: new AbortController().signal },
    ])("P1 keeps the lock while its holder stops before $deadline", async ({ stopMs, until }) => {
      const locks = connect();
      const holder = await hold(locks, connect());
      const aborted = once(holder.signal, "abort");
      const closed = locks.close({ until });
      await aborted;
      await sleep(stopMs);
      expect(await isHeld()).toBe(true);
      expect(await holder.release()).toBe("released");
      const releasedAt = Date.now();
      await closed;
      expect(Date.now() - releasedAt).toBeLessThan(500);
      expect(warn).not.toHaveBeenCalled();
    });

    it("releases the lock at the deadline and names it", async () => {
      const locks = connect();
      await hold(locks, connect());
      const closed = locks.close();
      await sleep(3900);
      expect(await isHeld()).toBe(true);
      await closed;
      expect(await isHeld()).toBe(false);
      expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/deadline.*: "a"/));
    });

    it("releases the lock at once if until has aborted", async () => {
      const locks = connect();
      const { signal } = await hold(locks, connect());
      const startedAt = Date.now();
      await locks.close({ until: AbortSignal.abort() });
      expect(Date.now() - startedAt).toBeLessThan(100);
      expect([signal.aborted, await isHeld()]).toEqual([true, false]);
    });
  });

  it("names three locks and counts the rest if it releases many at the deadline", async () => {
    const locks = connect();
    for (const name of "abcde") await locks.acquire(name);
    await locks.close();
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(': "a", "b", "c" and 2 more.'));
  });

  it("leaves a lease to its adopter if the holder hands it over while stopping", async () => {
    const locks = connect();
    const lease = await locks.acquire("a");
    const closed = locks.close();
    await sleep(1000);
    const adopted = connect().adopt(lease.handOver());
    await closed;
    expect(await adopted.release()).toBe("released");
    expect(warn).not.toHaveBeenCalled();
  });
});
