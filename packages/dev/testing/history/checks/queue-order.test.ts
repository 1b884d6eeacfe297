import { describe, expect, it } from "vitest";
import type { HistoryEvent, Invoked } from "../event-types.ts";
import {
  a1,
  b1,
  c1,
  d1,
  eventsFor,
  fault,
  findViolations,
  serverState,
} from "../test-support/event-builders.ts";

describe("the `queue` history check", () => {
  const held = [a1.holds(100, 1)];
  const asked = [a1, b1, c1, d1].map((one) => one.invokes(0));
  const check = (...events: HistoryEvent[]) =>
    findViolations(
      "queue",
      [...asked, ...events].sort((a, b) => a.at - b.at),
    );
  const two = serverState(10, held, ["b1", "c1"]);

  it("reports a call that gets the lock ahead of an earlier waiter", () => {
    const fair = serverState(20, [b1.holds(100, 2)], ["c1"]);
    expect(check(two, fair, serverState(30, [c1.holds(100, 3)]))).toEqual([]);
    const several = serverState(20, [b1.holds(100, 3), c1.holds(100, 4)], [], { capacity: 2 });
    expect(check(two, several)).toEqual([]);
    expect(check(two, serverState(20, [c1.holds(100, 2)], ["b1"]))).toEqual([
      'op c1 (client c) was granted "x" at 20 ahead of op b1 (client b), which had waited longer',
    ]);
    expect(check(two, serverState(20, [d1.holds(100, 2)], ["b1", "c1"]))).toHaveLength(1);
  });

  it("accepts a call with fair: false that gets the lock ahead of waiters", () => {
    const unfair = [eventsFor("u1").invokes(0, { fair: false }), serverState(10, held, ["b1", "u1"])];
    expect(check(...unfair, serverState(20, [eventsFor("u1").holds(100, 2)], ["b1"]))).toEqual([]);
  });

  it("accepts a grant that skips a waiter whose waitMs has already elapsed", () => {
    const again = (waitMs: number) => {
      const late = [two, serverState(60, [c1.holds(100, 2)], ["b1"]), b1.failed(80)];
      return findViolations("queue", [b1.invokes(0, { waitMs }), c1.invokes(0), ...late]);
    };
    expect(again(50)).toEqual([]);
    expect(again(90)).toHaveLength(1);
  });

  it("reports waiters that are reordered or inserted ahead of others", () => {
    expect(
      check(serverState(10, held, ["b1", "c1", "d1"]), serverState(20, held, ["b1", "d1", "c1"])),
    ).toEqual(['op c1 (client c) fell behind others in the queue for "x" at 20']);
    expect(check(two, serverState(20, held, ["b1", "d1", "c1"]))).toEqual([
      'op d1 (client d) was added ahead of others in the queue for "x" at 20',
    ]);
  });

  it("treats different attempts of the same call as separate queue entries", () => {
    const again = (before: string, after: string) =>
      check(
        serverState(10, held, [], { queue: [{ op: "b1", attempt: before }, { op: "c1" }] }),
        serverState(20, held, [], { queue: [{ op: "c1" }, { op: "b1", attempt: after }] }),
      );
    expect(again("1", "1")).toEqual(['op b1 (client b) fell behind others in the queue for "x" at 20']);
    expect(again("1", "2")).toEqual([
      'op b1 (client b) never got the lock but was removed from the queue for "x" at 20',
    ]);
  });

  describe("a waiter that leaves the queue without getting the lock", () => {
    const vanishes = (...more: HistoryEvent[]) => check(two, serverState(50, held, ["c1"]), ...more);

    it.each<[string, HistoryEvent]>([
      ["its call ended", b1.failed(40)],
      ["its call ends shortly afterward", b1.failed(60)],
      ["its client is paused", fault(30, "client", { until: 90, client: "b" })],
      ["a fault loses queue entries", fault(50, "order")],
      ["a fault loses all data", fault(50, "exclusion")],
    ])("is accepted if %s", (_, why) => {
      expect(vanishes(why)).toEqual([]);
    });

    it.each<[string, HistoryEvent]>([
      ["another call ended", c1.failed(40)],
      ["another client is paused", fault(30, "client", { until: 90, client: "c" })],
      ["messages are lost", fault(30, "nothing", { client: "b" })],
      ["it is granted the lock later", b1.granted(60, 90, 2)],
    ])("is reported even if %s", (_, other) => {
      expect(vanishes(other)).toEqual([
        'op b1 (client b) never got the lock but was removed from the queue for "x" at 50',
      ]);
    });

    it("is reported if its waitMs hasn't elapsed yet", () => {
      const ends = (waitMs: number) => {
        const states = [serverState(10, held, ["b1"]), serverState(50, held), b1.failed(60)];
        return findViolations("queue", [b1.invokes(0, { waitMs }), ...states]);
      };
      expect(ends(50)).toEqual([]);
      expect(ends(70)).toHaveLength(1);
    });
  });
});

describe("the `overtaking` history check", () => {
  const fenced = (first: number, second: number) => [a1.granted(50, 60, first), b1.granted(80, 90, second)];
  const check = (grants: readonly HistoryEvent[], b: Partial<Invoked> = {}, ...more: HistoryEvent[]) => {
    const events = [a1.invokes(0), a1.queued(10), b1.invokes(11, b), ...grants, ...more];
    return findViolations(
      "overtaking",
      events.sort((x, y) => x.at - y.at),
    );
  };

  it("reports a later call that gets the lock ahead of a queued waiter", () => {
    expect(check(fenced(1, 2))).toEqual([]);
    expect(check(fenced(2, 1))).toEqual([
      'op b1 (client b) was granted "x" before op a1 (client a), though the latter was already queued when the former started',
    ]);
    expect(check(fenced(2, 1), {}, fault(30, "nothing", { client: "b" }))).toHaveLength(1);
    expect(check(fenced(2, 1), {}, fault(5, "nothing", { client: "a" }))).toHaveLength(1);
  });

  it("compares grant times if there are no fencing tokens", () => {
    expect(check([a1.granted(50, 60), b1.granted(80, 90)])).toEqual([]);
    expect(check([b1.granted(50, 60), a1.granted(80, 90)])).toHaveLength(1);
  });

  it.each<[string, Partial<Invoked>, HistoryEvent?]>([
    ["the later call has fair: false", { fair: false }],
    ["the later call does not wait", { waits: false }],
    ["a fault affected the waiter's client", {}, fault(30, "nothing", { client: "a" })],
    ["a fault affected the server", {}, fault(30, "nothing")],
    ["the history includes server snapshots", {}, serverState(95, [])],
  ])("accepts an out-of-order grant if %s", (_, later, event) => {
    expect(check(fenced(2, 1), later, ...(event ? [event] : []))).toEqual([]);
  });

  it("ignores shared leases and waiters that never get the lock", () => {
    expect(check([b1.granted(80, 90, 1)], {}, a1.failed(70))).toEqual([]);
    const shared = { capacity: 2 };
    const events = [a1.invokes(0, shared), a1.queued(10), b1.invokes(11, shared), ...fenced(2, 1)];
    expect(findViolations("overtaking", events)).toEqual([]);
  });
});
