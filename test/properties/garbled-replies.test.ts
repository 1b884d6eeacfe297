import * as fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { faultyFetch } from "../../packages/dev/testing/index.ts";
import { HoldfastError, type Lease } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { createTestClient, TTL_MS } from "./client-call-fixtures.ts";
import { recordingClock } from "./invalid-delay-detecting-clock.ts";
import { expectDocumentedError, settleWithClock } from "./outcome-helpers.ts";

describe("P1 implausible server replies", () => {
  it("remainingMs() stays below both the granted and the requested TTL, for any numbers in the reply", async () => {
    const whole = fc.oneof(fc.nat({ max: 1000 }), fc.nat({ max: Number.MAX_SAFE_INTEGER - 1 }));
    const remaining = fc.oneof(
      fc.nat({ max: 100 }),
      fc.nat({ max: 86_400_000 }),
      fc.integer({ min: TTL_MS - 2, max: TTL_MS + 2 }),
    );
    await fc.assert(
      fc.property(whole, remaining, whole, fc.boolean(), async (fence, remaining, now, several) => {
        const single = ["granted", fence + 1, remaining, "owner", now];
        const result = several ? ["granted", remaining, "owner", now, fence, fence + 1] : single;
        const clock = recordingClock();
        // A lease that's about to expire is extended before it's returned.
        const replies = [result];
        const fetch = async () =>
          Response.json({ result: replies.shift() ?? (several ? [remaining, remaining] : [remaining]) });
        const { locks } = createTestClient({ fetch, clock });
        const options = { ttlMs: TTL_MS, waitMs: 1000 };
        const work = several ? locks.acquireAll(["a", "b"], options) : locks.acquire("a", options);
        const outcome = await settleWithClock(clock, work);
        // Such a short lease has no reliable time left when the reply arrives.
        if ("error" in outcome) return void expect(remaining < 3 || fence === 0).toBe(true);
        const lease = outcome.value as Lease;
        expect(lease.fence).toBe(fence + 1);
        expect(lease.remainingMs()).toBeLessThan(Math.min(remaining, TTL_MS));
        expect(clock.badDelays).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  it.each(["acquire", "request", "campaign", "acquireAll"])(
    '%s sends fewer than 400 requests in 9 seconds if the server replies "ended" to every attempt',
    async (name) => {
      const clock = recordingClock();
      const network = faultyFetch(async () => new Response('{"result":["ended"]}'));
      const { locks } = createTestClient({ fetch: network.fetch, clock });
      const waiting = { ttlMs: TTL_MS, waitMs: 10_000 };
      const verbs: Record<string, () => Promise<unknown>> = {
        acquire: () => locks.acquire("name", waiting),
        request: () => locks.request("name", waiting, () => expect.fail("ran without the lock")),
        campaign: () => locks.election("name").campaign(),
        acquireAll: () => locks.acquireAll(["a", "b"], waiting),
      };
      const work = verbs[name]?.().catch(expectDocumentedError);
      await clock.advance(9000);
      // Each cycle is a 50 ms delay, an acquire, and a cancel.
      expect(network.requests.length).toBeLessThan(400);
      await clock.advance(2000);
      if (name !== "campaign") await work;
    },
  );
});

onEveryEngine("P4 a corrupted reply to a successful acquire", (f) => {
  it("tryAcquire rejects and releases the lock if any field of the reply is null", async () => {
    let parts = 1;
    for (let part = 0; part < parts; part++) {
      let done = false;
      const name = f.name();
      const { locks } = f.client({
        fetch: async (input, init) => {
          const response = await fetch(input, init);
          const { result } = done ? {} : await response.clone().json();
          if (!Array.isArray(result)) return response;
          done = true;
          parts = result.length;
          return Response.json({ result: result.with(part, null) });
        },
      });
      await expect(locks.tryAcquire(name, { ttlMs: 20_000 })).rejects.toBeInstanceOf(HoldfastError);
      await vi.waitFor(async () => expect((await f.client().locks.inspect(name)).held).toBe(false), 5000);
    }
    expect(parts).toBeGreaterThan(3);
  });
});
