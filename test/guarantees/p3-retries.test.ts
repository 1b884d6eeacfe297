import { expect, it } from "vitest";
import type { FetchFault } from "../../packages/dev/testing/index.ts";
import type { Locks } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";

const TTL_MS = 6000;

type Call = () => Promise<unknown>;

/** Sets up each method before the network fails, returning the call and its expected result. */
const verbs: Record<string, (locks: Locks, name: string) => Promise<[call: Call, outcome: unknown]>> = {
  acquire: async (locks, name) => [async () => (await locks.acquire(name, { ttlMs: TTL_MS })).name, name],
  tryAcquire: async (locks, name) => [
    async () => (await locks.tryAcquire(name, { ttlMs: TTL_MS }))?.name,
    name,
  ],
  extend: async (locks, name) => {
    const lease = await locks.acquire(name, { ttlMs: TTL_MS });
    return [async () => (await lease.extend(60_000)) > 50_000, true];
  },
  release: async (locks, name) => {
    const lease = await locks.acquire(name, { ttlMs: TTL_MS });
    return [() => lease.release(), "released"];
  },
  inspect: async (locks, name) => {
    const lease = await locks.acquire(name, { ttlMs: TTL_MS });
    return [async () => (await locks.inspect(name)).lastFence, lease.fence];
  },
  forceRelease: async (locks, name) => {
    const { fence } = await locks.acquire(name, { ttlMs: TTL_MS });
    return [() => locks.forceRelease(name, { fence }), true];
  },
};

const troubles: Record<string, FetchFault & { reason: string }> = {
  "a lost request": { action: "drop-request", reason: "network" },
  "a lost reply": { action: "drop-reply", reason: "network" },
  "a timeout before the server executes it": { action: "hang", reason: "timeout" },
  "a timeout after the server has executed it": { action: "hang", afterExecuting: true, reason: "timeout" },
  "a 503 response": { action: "status", status: 503, reason: "status" },
  "a 502 response to an executed request": {
    action: "status",
    status: 502,
    afterExecuting: true,
    reason: "status",
  },
  "a 429 response": { action: "status", status: 429, reason: "status" },
};

onEveryEngine("P3 retries", (fixture) => {
  const cases = Object.keys(verbs).flatMap((verb) =>
    Object.keys(troubles).map((trouble) => ({ verb, trouble })),
  );

  it.each(cases)(
    "P3 $verb resends the same request and succeeds after $trouble",
    async ({ verb, trouble }) => {
      const name = fixture.name();
      const { reason, ...fault } = troubles[trouble] as FetchFault & { reason: string };
      // Only hangs get a short timeout, because responses can be slow on a busy machine.
      const timeoutMs = fault.action === "hang" ? 300 : 2000;
      const { locks, events, network } = await fixture.warmClient({ timeoutMs });
      const [call, outcome] = (await verbs[verb]?.(locks, name)) ?? [];
      network.clear();
      network.fail(fault);
      expect(await call?.()).toEqual(outcome);

      const [first, second, ...more] = network.requests;
      expect(second?.body).toBe(first?.body);
      expect(more).toEqual([]);
      const told = events.filter(({ type }) => type === "retried" || type === "unknown");
      expect(told).toMatchObject([{ type: "retried", names: [name], attempt: 1, reason }]);
    },
  );
});
