import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { type Client, onEveryEngine } from "../support/fixture.ts";

// These tests run only under virtual time, where durations are round-trip counts. `npm run bench` takes the same
// measurements in real time.

const RTT_MS = 20;
const increment = (value: string | null) => String(Number(value) + 1);

onEveryEngine("round trips", (fixture) => {
  /** Runs the calls concurrently, each with a new client. Returns the cost per call. */
  async function measure(count: number, call: (client: Client, name: string) => Promise<unknown>) {
    await call(fixture.client(), fixture.name());
    const clients = Array.from({ length: count }, () => fixture.client());
    // Let each client discover that this server doesn't support key locking.
    for (const client of clients) await call(client, fixture.name());
    for (const { locks } of clients) await locks.inspect(fixture.name());
    for (const { network } of clients) network.clear();
    // The virtual gateway adds a millisecond.
    fixture.gateway.faults.latency({ requestMs: RTT_MS / 2 - 1, replyMs: RTT_MS / 2 });
    const name = fixture.name();
    const started = performance.now();
    await Promise.all(clients.map((client) => call(client, name)));
    const roundTrips = (performance.now() - started) / RTT_MS / count;
    await Promise.all(clients.map(({ locks }) => locks.close()));
    const requests = clients.reduce((sum, { network }) => sum + network.requests.length, 0) / count;
    return { roundTrips, requests };
  }

  describe("until a call resolves", () => {
    it.each([
      ["await", 2],
      ["background", 1],
    ] as const)(
      "request() on a free lock with release: %s takes %i round trip(s)",
      async (release, expected) => {
        const cost = await measure(1, ({ locks }, name) => locks.request(name, { release }, () => {}));
        expect(cost).toEqual({ roundTrips: expect.closeTo(expected, 1), requests: 2 });
      },
    );

    it("update() takes 2 round trips", async () => {
      const cost = await measure(1, ({ locks }, key) => locks.update(key, increment));
      expect(cost).toEqual({ roundTrips: expect.closeTo(2, 1), requests: 2 });
    });

    it("update() takes 1 round trip if it leaves the value unchanged and releases in the background", async () => {
      const cost = await measure(1, ({ locks }, key) =>
        locks.update(key, () => {}, { release: "background" }),
      );
      expect(cost).toEqual({ roundTrips: expect.closeTo(1, 1), requests: 2 });
    });

    it.each([30_000, 1000])(
      "20 concurrent updates average at most 2.3 round trips each (ttlMs: %i)",
      async (ttlMs) => {
        const cost = await measure(20, ({ locks }, key) => locks.update(key, increment, { ttlMs }));
        expect(cost.roundTrips).toBeLessThanOrEqual(2.3);
        expect(cost.requests).toBeLessThanOrEqual(4.5);
      },
    );

    it.each([
      [30_000, 2.3, 4.1],
      [2000, 1.3, 3.1],
    ])(
      "20 callers with ttlMs: %i average at most %f round trips and %f requests each, excluding the callback",
      async (ttlMs, roundTrips, requests) => {
        const cost = await measure(20, ({ locks }, name) =>
          locks.request(name, { ttlMs }, () => sleep(RTT_MS)),
        );
        // The callback takes one round trip.
        expect(cost.roundTrips - 1).toBeLessThanOrEqual(roundTrips);
        expect(cost.requests).toBeLessThanOrEqual(requests);
      },
    );
  });
});
