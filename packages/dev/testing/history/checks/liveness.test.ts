import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "../event-types.ts";
import {
  a1,
  b1,
  c1,
  endEvent,
  fault,
  findViolations,
  quietEvent,
  serverState,
} from "../test-support/event-builders.ts";

describe("the `liveness` history check", () => {
  const open = [a1.invokes(0), quietEvent(10)];
  const check = (...events: HistoryEvent[]) =>
    findViolations("liveness", [...open, ...events, endEvent(1000)]);

  it("reports a call that never completes after faults have stopped", () => {
    expect(check()).toEqual([
      "op a1 (client a) was invoked at 0 and never ended, though there were no faults after 10",
    ]);
    for (const ends of [a1.granted(900, 950), a1.failed(900), a1.unknown(900)])
      expect(check(ends), ends.type).toEqual([]);
    expect(check(fault(500, "client", { client: "a", until: 5000 })), "dead").toEqual([]);
    expect(findViolations("liveness", [a1.invokes(0), endEvent(1000)]), "during faults").toEqual([]);
  });

  it("reports a call that takes longer than livenessMs after faults stop, unless the history is cut short", () => {
    const within = (livenessMs: number, ...events: HistoryEvent[]) =>
      findViolations("liveness", [...open, ...events], { livenessMs });
    expect(within(190, a1.failed(200))).toEqual([]);
    expect(within(180, a1.failed(200))).toEqual([
      "op a1 (client a) was invoked at 0 and did not end until 200, though there were no faults after 10",
    ]);
    expect(within(180, endEvent(100))).toHaveLength(1);
    expect(within(180)).toEqual([]);
  });
});

describe("the `liveness` history check when every fault is recorded", () => {
  const check = (...events: HistoryEvent[]) =>
    findViolations("liveness", [a1.invokes(0, { waitMs: 1000 }), ...events], {
      promptMs: 50,
      aftermathMs: 100,
    });
  const frozen = (at: number, until: number) => fault(at, "client", { client: "a", until });

  it("reports a call that waits for longer than waitMs", () => {
    expect(check(a1.failed(1100))).toEqual([]);
    expect(check(a1.failed(1200))).toEqual([
      "op a1 (client a) was invoked at 0 with a maximum wait of 1000 ms, but did not end until 1200",
    ]);
    expect(check(a1.granted(1200, 2000))).toHaveLength(1);
    expect(check(fault(500, "nothing", { only: "notifications" }), a1.failed(1200))).toHaveLength(1);
  });

  it("counts a client pause toward waitMs if the pause began after the call's first reply", () => {
    expect(check(frozen(300, 800), a1.failed(1800))).toHaveLength(1);
    expect(check(frozen(300, 1500), a1.failed(1800))).toHaveLength(1);
    expect(check(frozen(300, 1780), a1.failed(1800))).toEqual([]);
    expect(check(frozen(20, 800), a1.failed(1800))).toEqual([]);
  });

  it("accepts a call that exceeds waitMs if its requests or the client's timers were delayed", () => {
    expect(check(fault(900, "nothing", { client: "a", only: "requests" }), a1.failed(1200))).toEqual([]);
    expect(check({ ...frozen(300, 800), clockStopped: true }, a1.failed(1500))).toEqual([]);
  });
});

describe("the `stalls` history check after the last fault", () => {
  const check = (...events: HistoryEvent[]) =>
    findViolations("stalls", [a1.invokes(0), b1.invokes(0), ...events, endEvent(1000)], { idleMs: 50 });
  const waits = serverState(10, [], ["a1"]);

  it("reports a lock that stays free longer than idleMs while a client waits", () => {
    const held = serverState(10, [c1.holds(100, 1)], ["a1"]);
    expect(check(quietEvent(5), held, serverState(150, [a1.holds(200, 2)]))).toEqual([]);
    expect(check(quietEvent(5), held, serverState(160, [a1.holds(200, 2)]))).toEqual([
      '"x" was free from 100 until 160 while op a1 (client a) waited for it',
    ]);
    expect(check(quietEvent(5), held)).toHaveLength(1);
  });

  it("measures idle time from when the lock became free, even if more clients join the queue", () => {
    const joins = serverState(50, [], ["a1", "b1"]);
    expect(
      check(quietEvent(5), waits, joins, serverState(70, [a1.holds(90, 1)], ["b1"]), serverState(91, [])),
    ).toHaveLength(1);
  });

  it("accepts an idle lock during faults, or if every waiter died, gave up, or already got the lock", () => {
    const dead = fault(6, "client", { client: "a", until: 2000 });
    expect(check(waits, quietEvent(970))).toEqual([]);
    expect(check(quietEvent(5), dead, waits)).toEqual([]);
    expect(check(quietEvent(5), dead, serverState(10, [], ["a1", "b1"]))).toHaveLength(1);
    expect(check(quietEvent(5), a1.failed(6), waits)).toEqual([]);
    expect(check(quietEvent(5), a1.granted(6, 9), waits)).toEqual([]);
  });
});

describe("the `stalls` history check when every fault is recorded", () => {
  const calm = (...events: HistoryEvent[]) =>
    findViolations("stalls", [a1.invokes(0), ...events, endEvent(1000)], { promptMs: 10, aftermathMs: 100 });
  const waits = serverState(200, [c1.holds(400, 1)], ["a1"]);
  const late = serverState(510, [a1.holds(600, 2)]);

  it("reports a first waiter that is slow to acquire a free lock, unless it had a fault or missed messages", () => {
    expect(calm(waits, serverState(405, [a1.holds(600, 2)]))).toEqual([]);
    expect(calm(waits, late)).toEqual([
      '"x" was free from 400 until 510, and op a1, the first waiter, did not notice',
    ]);
    expect(calm(fault(110, "nothing", { client: "a" }), waits, late)).toEqual([]);
    expect(calm(fault(90, "nothing", { client: "a" }), waits, late)).toHaveLength(1);
    expect(calm(waits, fault(300, "listening", { client: "a", until: 900 }), late)).toEqual([]);
    expect(calm(waits, fault(300, "nothing", { client: "b" }), late)).toHaveLength(1);
  });

  it("doesn't count a lock delay as idle time", () => {
    const closed = serverState(200, [], ["a1"], { closedUntil: 450 });
    expect(calm(closed, serverState(455, [a1.holds(600, 2)]))).toEqual([]);
    expect(calm(closed, late)).toHaveLength(1);
  });
});
