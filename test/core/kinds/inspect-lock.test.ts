import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { Json } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { enqueue, eventually, readState } from "../waiting/waiter-and-queue-helpers.ts";

onEveryEngine("inspect", (fixture) => {
  it("returns kind, capacity, holders and waiters, with their metadata", async () => {
    const name = fixture.name();
    const semaphore = () => fixture.client().locks.semaphore(name, { permits: 3 });
    const before = Date.now();
    const heavy = await semaphore().acquire({ weight: 2, metadata: { who: "heavy" }, ttlMs: 20_000 });
    const light = await semaphore().acquire({ metadata: "light", ttlMs: 40_000 });
    const caller = new AbortController();
    const wait = (weight: number, metadata: number) => () =>
      semaphore().acquire({ weight, metadata, signal: caller.signal });
    await enqueue(fixture, name, [wait(3, 1), wait(1, 2), wait(2, 3)]);
    const seen = await readState(fixture, name);
    expect(seen).toMatchObject({
      name,
      kind: "semaphore",
      held: true,
      capacity: 3,
      used: 3,
      waiting: 3,
      lastFence: light.fence,
      holders: [
        { fence: heavy.fence, weight: 2, mode: "shared", metadata: { who: "heavy" } },
        { fence: light.fence, weight: 1, mode: "shared", metadata: "light" },
      ],
      waiters: [
        { position: 1, weight: 3, mode: "shared", metadata: 1 },
        { position: 2, weight: 1, mode: "shared", metadata: 2 },
        { position: 3, weight: 2, mode: "shared", metadata: 3 },
      ],
    });
    for (const { since } of [...seen.holders, ...seen.waiters]) {
      expect(since).toBeGreaterThanOrEqual(before - 100);
      expect(since).toBeLessThanOrEqual(Date.now() + 100);
    }
    const [first, second] = seen.holders;
    expect((first?.expiresAt ?? 0) - (first?.since ?? 0)).toBeGreaterThan(19_990);
    expect((second?.expiresAt ?? 0) - (first?.expiresAt ?? 0)).toBeGreaterThan(19_000);
    expect(first?.hash).toMatch(/^[0-9a-f]{40}$/);
    expect(first?.hash).not.toBe(second?.hash);
    expect(new Set(seen.waiters.map(({ hash }) => hash)).size).toBe(3);
    // A waiter keeps its hash in the queue and after becoming a holder.
    await Promise.all([heavy.release(), light.release()]);
    const [next] = (await readState(fixture, name)).holders;
    expect(next?.hash).toBe(seen.waiters[0]?.hash);
    caller.abort();
  });

  it("lists at most 100 holders and 100 waiters, but reports the full counts", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const permits = { permits: 120 };
    await Promise.all(Array.from({ length: 120 }, () => locks.semaphore(name, permits).acquire()));
    const caller = new AbortController();
    const waits = Array.from({ length: 110 }, () =>
      locks.semaphore(name, permits).acquire({ signal: caller.signal }),
    );
    const settled = Promise.allSettled(waits);
    await eventually(async () => (await readState(fixture, name)).waiting, 110);
    const seen = await readState(fixture, name);
    expect(seen.used).toBe(120);
    expect(seen.holders).toHaveLength(100);
    expect(seen.waiters.map(({ position }) => position)).toEqual(
      Array.from({ length: 100 }, (_, i) => i + 1),
    );
    caller.abort();
    await settled;
  });
});

/** Characters that a byte-wise pattern could mistake for whitespace, a terminator, or a separator. */
const awkward = fc.string({
  unit: fc.constantFrom(..." \t\n\v\f\r\0-+,:%\\\"'{}[]\u0085\u00a0\u1680\u2003\u2028\u3000\ufeff\ud800é🔒"),
});
const metadata = fc
  .oneof(fc.jsonValue(), awkward, fc.dictionary(awkward, awkward))
  .filter((value) => JSON.stringify(value).length <= 1024);

onEveryEngine("lease metadata", (f) => {
  it("inspect() returns arbitrary metadata exactly as a JSON round trip would", async () => {
    const name = f.name();
    const { locks } = f.client();
    await fc.assert(
      fc.property(metadata, async (value) => {
        const lease = await locks.acquire(name, { metadata: value as Json });
        const [holder] = (await locks.inspect(name)).holders;
        expect(holder?.metadata).toEqual(JSON.parse(JSON.stringify(value)));
        expect(holder?.fence).toBe(lease.fence);
        expect(await lease.release()).toBe("released");
      }),
      { numRuns: 60 },
    );
  });
});
