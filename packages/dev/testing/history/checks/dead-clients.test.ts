import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "../event-types.ts";
import {
  a1,
  b1,
  c1,
  endEvent,
  eventsFor,
  fault,
  findViolations,
  serverState,
} from "../test-support/event-builders.ts";

describe("the `successors` history check", () => {
  const terms = { ttlMs: 1000, claimMs: 100 };
  const kill = (client: string) => fault(50, "client", { client, until: Number.POSITIVE_INFINITY });
  /** The holder "a1" and a waiter die. Then "b1" acquires the lock. */
  const check = (waiter: string, grantedAt: number) =>
    findViolations(
      "successors",
      [
        ...[a1, eventsFor(waiter), b1].map(({ invokes: asks }) => asks(0, terms)),
        serverState(10, [a1.holds(1000, 1)], [waiter, "b1"]),
        ...[...new Set(["a", waiter.charAt(0)])].map(kill),
        serverState(grantedAt, [b1.holds(grantedAt + 1000, 2)]),
        endEvent(5000),
      ],
      { skipsDead: true, promptMs: 10 },
    );

  it("allows a live waiter to be delayed two claim windows if the dead holder and waiter shared a client", () => {
    expect(check("a2", 1200)).toEqual([]);
    expect(check("a2", 1300)).toEqual([
      `dead clients' leases on "x" ended at 1000, but op b1 (client b) was still waiting behind 2 calls from dead clients at 1210`,
    ]);
  });

  it("allows an extra TTL of delay if the dead holder and waiter were on different clients", () => {
    expect(check("c1", 2200)).toEqual([]);
    expect(check("c1", 2300)).not.toEqual([]);
  });
});

describe("the `last-look` history check", () => {
  const check = (...events: HistoryEvent[]) =>
    findViolations(
      "last-look",
      [a1.invokes(0, { waitMs: 1000 }), c1.invokes(0), ...events, a1.failed(1000)],
      {
        promptMs: 100,
        travelMs: 50,
        aftermathMs: 500,
      },
    );
  const reserved = serverState(800, [a1.holds(2800, 2)]);

  it("reports a waiter that times out while the lock is reserved for it, even if its notification was lost", () => {
    expect(check(reserved, fault(800, "nothing", { only: "notifications" }))).toEqual([
      'op a1 (client a) timed out at 1000, though "x" had been available to it since at least 950',
    ]);
  });

  it("reports a first waiter that times out while the lock is free", () => {
    expect(check(serverState(10, [c1.holds(900, 1)], ["a1"]))).toHaveLength(1);
    expect(check(serverState(10, [c1.holds(1100, 1)], ["a1"]))).toEqual([]);
  });

  it("accepts a timeout on a reserved lock if a request was lost", () => {
    expect(check(reserved, fault(950, "nothing", { only: "requests" }))).toEqual([]);
  });
});
