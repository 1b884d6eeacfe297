import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "../event-types.ts";
import { a1, b1, c1, fault, findViolations, serverState } from "../test-support/event-builders.ts";

describe("the `exclusion` history check", () => {
  const two = [a1.invokes(0), b1.invokes(0)];
  const check = (...events: HistoryEvent[]) => findViolations("exclusion", [...two, ...events]);
  const first = a1.granted(10, 100);

  it("reports a lease that starts before the previous lease is released, is lost, or expires", () => {
    expect(check(first, b1.granted(90, 200))).toEqual([
      'op b1 (client b) relied on "x" from 90 until 200 while op a1 (client a) relied on it until 100',
    ]);
    expect(check(a1.granted(10, 90), b1.granted(90, 200))).toEqual([]);
    expect(check(first, a1.releasing(90), b1.granted(90, 200))).toEqual([]);
    expect(check(first, a1.lost(90), b1.granted(90, 200))).toEqual([]);
  });

  it("reports concurrent leases whose total weight exceeds the capacity", () => {
    const three = (weight: number) => [
      ...[a1, b1].map((one) => one.invokes(0, { capacity: 3 })),
      c1.invokes(0, { capacity: 3, weight }),
      ...[a1, b1, c1].map((one) => one.granted(10, 100)),
    ];
    expect(findViolations("exclusion", three(1))).toEqual([]);
    expect(findViolations("exclusion", three(2))).toEqual([
      'op c1 (client c) relied on "x" from 10 until 100 while op a1 (client a) relied on it until 100 and 1 more also relied on it',
    ]);
  });

  it("reports a single lease whose weight exceeds the capacity", () => {
    const events = [a1.invokes(0, { weight: 2 }), b1.invokes(0), b1.granted(5, 6), first];
    expect(findViolations("exclusion", events)).toEqual([
      'op a1 (client a) was granted "x" at 10 with more weight than the capacity',
    ]);
  });

  it("ignores overlaps with leases that existed when the server lost acknowledged data", () => {
    expect(check(first, fault(50, "exclusion"), b1.granted(60, 200))).toEqual([]);
    expect(check(first, b1.granted(40, 200), fault(50, "exclusion"))).toHaveLength(1);
    const after = [a1.invokes(6), b1.invokes(6), first, b1.granted(60, 200)];
    expect(findViolations("exclusion", [fault(5, "exclusion"), ...after])).toHaveLength(1);
    for (const breaks of ["nothing", "order", "client"] as const)
      expect(check(first, fault(50, breaks, { client: "a" }), b1.granted(60, 200)), breaks).toHaveLength(1);
  });
});

describe("the `renewal` history check", () => {
  const check = (...events: HistoryEvent[]) =>
    findViolations("renewal", [a1.invokes(0, { ttlMs: 100 }), ...events]);

  it("reports a renewal that adds the TTL to the remaining time instead of resetting it", () => {
    const renewed = (at: number, until: number) => [
      serverState(10, [a1.holds(110, 1)]),
      serverState(at, [a1.holds(until, 1)]),
    ];
    expect(check(...renewed(90, 190))).toEqual([]);
    expect(check(...renewed(50, 210))).toEqual([
      'the server holds "x" for op a1 (client a) until 210, which exceeds the longest requested TTL (100 ms from 50)',
    ]);
  });

  it("accepts a longer TTL if the holder requested it or the server's clock jumped", () => {
    const longer = serverState(50, [a1.holds(300, 1)]);
    expect(check(a1.extending(40, 250), longer)).toEqual([]);
    expect(check(a1.extending(40, 240), longer)).toHaveLength(1);
    expect(check(longer, a1.extending(60, 250))).toHaveLength(1);
    expect(check(fault(20, "exclusion"), longer)).toEqual([]);
    expect(findViolations("renewal", [a1.invokes(0), longer])).toEqual([]);
  });

  it("reports a lease renewed past its maximum hold time, unless there was a fault or a manual extension", () => {
    const until = (end: number, ...before: HistoryEvent[]) => {
      const held = [a1.invokes(0, { ttlMs: 100, lastsMs: 1000 }), a1.granted(20, 100, 1)];
      return findViolations("renewal", [...held, ...before, serverState(1000, [a1.holds(end, 1)])], {
        promptMs: 20,
      });
    };
    expect(until(1050)).toEqual([]);
    expect(until(1100)).toEqual([
      'the server holds "x" for op a1 (client a) until 1100, though the lease is limited to 1000 ms',
    ]);
    expect(until(1100, a1.extending(500, 100))).toEqual([]);
    expect(until(1100, fault(900, "nothing", { client: "a" }))).toEqual([]);
  });

  it("measures the maximum hold time from when a waiter confirms its reservation", () => {
    const once = a1.invokes(0, { ttlMs: 1000, claimMs: 200, lastsMs: 1000 });
    const held = [a1.granted(20, 100, 1), serverState(180, [a1.holds(1180, 1)])];
    expect(findViolations("renewal", [once, ...held], { promptMs: 20 })).toEqual([]);
  });
});
