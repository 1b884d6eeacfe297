import { describe, expect, it } from "vitest";
import type { HistoryEvent, Invoked } from "../event-types.ts";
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

describe("the `claims` history check", () => {
  const waits = serverState(10, [b1.holds(50, 1)], ["a1"]);
  const check = (...events: HistoryEvent[]) =>
    findViolations("claims", [a1.invokes(0), waits, ...events], { claimMs: 20 });
  const granted = serverState(50, [a1.holds(70, 2)]);
  const longer = serverState(60, [a1.holds(160, 2)]);
  const long = serverState(50, [a1.holds(100, 2)]);

  it("reports a lock reserved for a waiter for longer than the claim window", () => {
    expect(check(granted, serverState(70, []))).toEqual([]);
    expect(check(long)).toEqual([
      'op a1 (client a) was granted "x" from the queue at 50 until 100, longer than the claim window of 20 ms',
    ]);
    expect(check(fault(50, "exclusion"), long)).toEqual([]);
  });

  it("accepts a lease longer than the claim window only if the waiter's own request created it", () => {
    expect(check({ ...long, requestedBy: ["a1"] })).toEqual([]);
    expect(check(granted, { ...longer, requestedBy: ["a1"] })).toEqual([]);
    expect(check({ ...long, requestedBy: ["b1"] })).toHaveLength(1);
  });

  it("reports a reservation that is extended even though the client never claimed it", () => {
    expect(check(granted, longer)).toEqual([
      'op a1 (client a) was granted "x" from the queue at 50 and kept it until 160, longer than the claim window of 20 ms, though its client never claimed it',
    ]);
    expect(check(granted, a1.granted(55, 69, 2), longer)).toEqual([]);
    expect(check(granted, longer, a1.granted(155, 169, 3))).toHaveLength(1);
    expect(check(granted, longer, serverState(65, []))).toEqual([]);
  });

  it("accepts a renewed lease that the server granted a second time after it had lost data", () => {
    const held = a1.granted(20, 169, 1);
    expect(check(held, fault(30, "exclusion"), granted, longer)).toEqual([]);
    expect(check(held, granted, longer)).toHaveLength(1);
  });

  it("uses the call's own claimMs, and ignores calls that have fair: false or never queued", () => {
    const claimed = (more: Partial<Invoked>, ...events: HistoryEvent[]) =>
      findViolations("claims", [a1.invokes(0, more), ...events], { claimMs: 20 });
    expect(claimed({ claimMs: 50 }, waits, long)).toEqual([]);
    expect(claimed({ claimMs: 40 }, waits, long)).toHaveLength(1);
    expect(claimed({ fair: false }, waits, long)).toEqual([]);
    expect(claimed({}, long)).toEqual([]);
    expect(findViolations("claims", [a1.invokes(0), waits, long]), "without a claim window").toEqual([]);
  });
});

describe("the `hand-on` history check", () => {
  const check = (...events: HistoryEvent[]) =>
    findViolations("hand-on", [a1.invokes(0), b1.invokes(0), ...events], { handsOn: true });
  const held = serverState(5, [a1.holds(100, 1)], ["b1"]);
  const free = serverState(20, [], ["b1"]);

  it("reports a release that does not grant the lock to the first waiter", () => {
    expect(check(held, serverState(20, [b1.holds(120, 2)]))).toEqual([]);
    expect(check(held, free, serverState(30, [b1.holds(130, 2)]))).toEqual([
      '"x" was released at 20 and not granted to the first waiter, op b1 (client b)',
    ]);
    expect(findViolations("hand-on", [b1.invokes(0), held, free]), "without handsOn").toEqual([]);
  });

  it("ignores a lock that became free through expiry or data loss, or is in its lock delay", () => {
    expect(check(held, serverState(101, [], ["b1"]))).toEqual([]);
    expect(check(held, fault(20, "exclusion"), free)).toEqual([]);
    expect(check(held, serverState(20, [], ["b1"], { closedUntil: 30 }))).toEqual([]);
  });

  it("ignores a first waiter that needs more permits than are free", () => {
    const wide = [eventsFor("w1").invokes(0, { capacity: 2, weight: 2 }), c1.invokes(0, { capacity: 2 })];
    const both = serverState(5, [a1.holds(100, 1), c1.holds(100, 2)], ["w1"], { capacity: 2 });
    expect(check(...wide, both, serverState(20, [c1.holds(100, 2)], ["w1"], { capacity: 2 }))).toEqual([]);
    expect(check(...wide, both, serverState(20, [], ["w1"], { capacity: 2 }))).toHaveLength(1);
  });

  it("allows a release with fair: false to leave the lock free for up to passedMs", () => {
    const verdictOf = (passedMs: number, fair: boolean, ...later: HistoryEvent[]) => {
      const asked = [a1.invokes(0, { fair }), eventsFor("a2").invokes(0, { fair }), b1.invokes(0)];
      return findViolations("hand-on", [...asked, held, free, ...later], { handsOn: true, passedMs });
    };
    expect(verdictOf(10, false)).toEqual([]);
    expect(verdictOf(0, false)).toHaveLength(1);
    expect(verdictOf(10, true)).toHaveLength(1);
    const again = (at: number) => [
      serverState(21, [eventsFor("a2").holds(120, 2)], ["b1"]),
      serverState(at, [], ["b1"]),
    ];
    expect(verdictOf(10, false, ...again(28))).toEqual([]);
    expect(verdictOf(10, false, ...again(40))).toHaveLength(1);
  });
});

describe("the `places` history check (queue entries)", () => {
  const check = (more: Partial<Invoked>, ...events: HistoryEvent[]) =>
    findViolations("places", [a1.invokes(0, { ttlMs: 500, claimMs: 20, waitMs: 100, ...more }), ...events], {
      placesEnd: true,
    });

  it("reports a grant to an expired queue entry, but not to a new request", () => {
    const taken = serverState(10, [b1.holds(900, 1)], ["a1"]);
    const late = serverState(120, [a1.holds(140, 2)]);
    expect(check({}, taken, serverState(110, [a1.holds(130, 2)]))).toEqual([]);
    expect(check({}, taken, late)).toEqual([
      'op a1 (client a) was granted "x" at 120 though it had joined the queue at 10 with a maximum wait of 100 ms',
    ]);
    expect(check({ waitMs: 200 }, taken, late)).toEqual([]);
    expect(check({}, taken, serverState(120, [a1.holds(620, 2)]))).toEqual([]);
    expect(check({}, taken, fault(115, "order"), late)).toEqual([]);
  });

  it("restarts the waitMs deadline if a late duplicate request re-adds a removed queue entry", () => {
    const held = [b1.holds(900, 1)];
    const rejoined = [serverState(10, held, ["a1"]), serverState(150, held), serverState(200, held, ["a1"])];
    expect(check({}, ...rejoined, serverState(290, [a1.holds(310, 2)]))).toEqual([]);
    expect(check({}, ...rejoined, serverState(320, [a1.holds(340, 2)]))).toHaveLength(1);
  });

  it("recognizes that a waiter rejoined even if its removal and rejoin have the same timestamp", () => {
    const held = [b1.holds(900, 1)];
    const [joined, grant] = [serverState(10, held, ["a1"]), serverState(300, [a1.holds(320, 2)])];
    expect(check({}, joined, serverState(300, held), serverState(300, held, ["a1"]), grant)).toEqual([]);
    expect(check({}, joined, serverState(300, held, ["a1", "c1"]), grant)).toHaveLength(1);
  });

  it("accepts a grant after waitMs only if the call's own delayed request caused it", () => {
    const waited = [serverState(10, [b1.holds(200, 1)], ["a1"]), a1.failed(100)];
    const grantBy = (op: string) => serverState(300, [a1.holds(320, 2)], [], { requestedBy: [op] });
    expect(check({}, ...waited, grantBy("a1"))).toEqual([]);
    expect(check({}, ...waited, grantBy("b1"))).toHaveLength(1);
  });

  it("reports a call that joins a queue that already has maxWaiters entries", () => {
    const third = serverState(10, [], ["c1", "d1", "a1"]);
    expect(check({ maxWaiters: 3 }, third)).toEqual([]);
    expect(check({ maxWaiters: 2 }, third, serverState(20, [], ["c1", "d1", "a1", "e1"]))).toEqual([
      'op a1 (client a) joined the queue for "x" behind 2 others, though its maxWaiters allows at most 1 ahead of it',
    ]);
    expect(check({ maxWaiters: 1 }, serverState(10, [], ["a1"]), serverState(20, [], ["a1", "c1"]))).toEqual(
      [],
    );
  });
});

describe("the `wake-ups` history check", () => {
  const waits = [a1.invokes(0, { claimMs: 100, ttlMs: 1000 }), serverState(10, [b1.holds(500, 1)], ["a1"])];
  const check = (...events: HistoryEvent[]) =>
    findViolations("wake-ups", [...waits, ...events, endEvent(2000)], { promptMs: 50, aftermathMs: 30 });
  const granted = serverState(200, [a1.holds(300, 2)]);

  it("reports a waiter that doesn't learn of its grant before the claim window ends", () => {
    expect(check(granted, a1.granted(210, 290, 2))).toEqual([]);
    expect(check(granted)).toEqual([
      'op a1 (client a) was granted "x" from the queue at 200 but had not found out by 305',
    ]);
    expect(check(granted, a1.granted(310, 390, 2))).toHaveLength(1);
    expect(check(granted, serverState(250, [a1.holds(1250, 2)])), "confirmed").toEqual([]);
    expect(
      check(granted, serverState(250, [a1.holds(1250, 2)]), serverState(260, [])),
      "and released",
    ).toEqual([]);
    expect(check(granted, serverState(260, [])), "only taken away").toHaveLength(1);
  });

  it("ignores waiters that gave up, couldn't receive notifications, had a fault, or already got the lock", () => {
    expect(check(granted, a1.failed(220))).toEqual([]);
    expect(check(fault(100, "listening", { client: "a", until: 5000 }), granted)).toEqual([]);
    expect(check(fault(180, "nothing", { client: "a" }), granted)).toEqual([]);
    expect(check(fault(160, "nothing", { client: "a" }), granted)).toHaveLength(1);
    expect(check(fault(150, "nothing", { client: "c" }), granted)).toHaveLength(1);
    expect(check(a1.granted(150, 190, 1), granted)).toEqual([]);
  });

  it("uses a fault's own recovery period (feltMs) instead of the default aftermathMs", () => {
    const broken = (at: number, feltMs: number) => fault(at, "nothing", { client: "a", feltMs });
    expect(check(broken(180, 10), granted)).toHaveLength(1);
    expect(check(broken(180, 30), granted)).toEqual([]);
    expect(check(broken(100, 90), granted)).toHaveLength(1);
    expect(check(broken(100, 110), granted)).toEqual([]);
    expect(check(fault(100, "nothing", { until: 150, feltMs: 60 }), granted)).toEqual([]);
  });
});
