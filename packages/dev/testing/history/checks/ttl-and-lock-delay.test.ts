import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "../event-types.ts";
import { a1, b1, fault, findViolations, serverState } from "../test-support/event-builders.ts";

describe("the `whole-lease` history check", () => {
  const check = (...events: HistoryEvent[]) =>
    findViolations("whole-lease", [a1.invokes(0, { ttlMs: 1000 }), ...events], { travelMs: 50 });
  const reserved = serverState(100, [a1.holds(300, 1)]);
  const whole = serverState(100, [a1.holds(1100, 1)]);

  it("reports a lease granted for less than the requested TTL, even if it's extended later", () => {
    expect(check(reserved, a1.granted(110, 290, 1), serverState(150, [a1.holds(1150, 1)]))).toEqual([
      'op a1 (client a) requested a TTL of 1000 ms on "x" and got its lease at 110, but the server held it only until 300',
    ]);
  });

  it("accepts a reservation that was extended to the full TTL before the call returned", () => {
    expect(check(reserved, serverState(120, [a1.holds(1120, 1)]), a1.granted(130, 1100, 1))).toEqual([]);
  });

  it("reports a call that returns a partly elapsed lease after a lost reply", () => {
    expect(check(whole, fault(100, "nothing"), a1.granted(600, 1080, 1))).toHaveLength(1);
  });

  it("accepts a partly elapsed lease if a network delay or client pause explains the missing time", () => {
    const late = a1.granted(600, 1080, 1);
    expect(check(fault(90, "nothing", { delaysMs: 600 }), whole, late)).toEqual([]);
    expect(check(whole, fault(105, "client", { client: "a", until: 600 }), late)).toEqual([]);
  });

  it("reports a short reservation returned as the lease, even if the reply was delayed", () => {
    expect(check(fault(90, "nothing", { delaysMs: 600 }), reserved, a1.granted(200, 290, 1))).toHaveLength(1);
  });
});

describe("the `views` history check", () => {
  const granted = [a1.invokes(0), serverState(10, [a1.holds(500, 1)]), a1.granted(20, 490, 1)];
  const check = (...events: HistoryEvent[]) => findViolations("views", [...granted, ...events]);

  it("accepts a client's view of a lease that matches the server's state", () => {
    expect(check(a1.observed(30, 490))).toEqual([]);
  });

  it("reports a client that sees more weight or remaining time than the server holds", () => {
    expect(check(a1.observed(30, 490, 2))).toEqual([
      'a view of the lease held by op a1 (client a) showed a weight of 2 on "x" for 460 ms at 30, but the server held a weight of 1 for 470 ms',
    ]);
    expect(check(a1.observed(30, 501))).toHaveLength(1);
  });

  it("reports an adopted lease that still appears valid after the original holder released it", () => {
    expect(check(a1.handed(25, "b"), serverState(28, []), a1.observed(30, 490))).toHaveLength(1);
  });
});

describe("the `lock-delay` history check", () => {
  const held = [
    a1.invokes(0, { lockDelayMs: 600 }),
    b1.invokes(0),
    serverState(10, [a1.holds(100, 1)]),
    a1.granted(20, 90, 1),
  ];
  const check = (...events: HistoryEvent[]) => findViolations("lock-delay", [...held, ...events]);

  it("reports a lock granted within lockDelayMs after the previous lease expired", () => {
    expect(check(serverState(700, [b1.holds(900, 2)]))).toEqual([]);
    expect(check(serverState(200, [b1.holds(900, 2)]))).toEqual([
      'op b1 (client b) was granted "x" at 200, though the lease held by op a1 (client a) had expired at 100 and its lock delay of 600 ms had not passed',
    ]);
  });

  it("doesn't require a lock delay after a release", () => {
    expect(check(a1.releasing(150), serverState(200, [b1.holds(900, 2)]))).toEqual([]);
  });
});
