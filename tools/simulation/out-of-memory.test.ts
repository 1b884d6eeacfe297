import { expect, it } from "vitest";
import { startSimulation } from "../../packages/dev/testing/simulation/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";

const FULL_MS = 500;

async function scene() {
  const { time, server, addClient } = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  const locksOf = (name: string) => {
    const { url, fetch, clock } = addClient(name);
    return createLocks({ store: restStore({ url, fetch, clock, token: "token" }), clock });
  };
  return { server, time, a: locksOf("a"), b: locksOf("b") };
}

it("a waiter isn't granted the lock while Redis is out of memory and can't store the grant (mutex, seed 11)", async () => {
  const { server, time, a, b } = await scene();
  const told: string[] = [];

  const held = a.acquire("name", { ttlMs: 20_000 });
  await time.advance(1000);
  const lease = await held;
  void b.acquire("name", { waitMs: 60_000 }).then(({ fence }) => told.push(`b has #${fence}`));
  await time.advance(1000);
  server.fillMemory(FULL_MS);
  void lease.release().catch((error) => told.push(error.code));
  await time.advance(FULL_MS - 1);
  expect(told).toEqual(["refused"]);

  // Cleanup finishes long before the lease would have expired.
  await time.advance(2000);
  expect(told).toHaveLength(2);
  expect(Number(told[1]?.slice("b has #".length))).toBeGreaterThan(lease.fence);
});

it("a canceled waiter with infinite waitMs leaves the queue, even if Redis is out of memory for longer than its ttlMs (read/write lock, seed 93300335)", async () => {
  const { server, time, a, b } = await scene();
  void a.acquire("name", { ttlMs: 60_000 });
  await time.advance(1000);
  const enough = new AbortController();
  const options = { ttlMs: 200, waitMs: Number.POSITIVE_INFINITY, signal: enough.signal };
  b.acquire("name", options).catch(() => {});
  await time.advance(1000);
  server.fillMemory(3 * FULL_MS);
  enough.abort();
  await time.advance(5000);
  const seen = a.inspect("name");
  await time.advance(1000);
  expect(await seen).toMatchObject({ held: true, waiting: 0 });
});
