import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "../event-types.ts";
import { a1, b1, endEvent, fault, findViolations, serverState } from "../test-support/event-builders.ts";

describe("the `agreement` history check", () => {
  const check = (...events: HistoryEvent[]) => findViolations("agreement", [a1.invokes(0), ...events]);
  const held = serverState(10, [a1.holds(100, 1)]);
  const relies = a1.granted(20, 90, 1);

  it("accepts a client that relies on its lease only while the server holds it", () => {
    const renewed = [serverState(50, [a1.holds(150, 1)]), a1.extended(60, 140)];
    expect(check(held, relies, ...renewed, a1.releasing(120), serverState(130, []))).toEqual([]);
    expect(check(a1.granted(20, 90, 2)), "without server states").toEqual([]);
  });

  it("reports a client that relies on its lease at a time when the server doesn't hold it", () => {
    expect(check(held, a1.granted(20, 110, 1))).toEqual([
      'op a1 (client a) relied on "x" from 20 until 110, but the server removed the lease at 100',
    ]);
    expect(check(relies, serverState(30, [a1.holds(100, 1)]))).toEqual([
      'op a1 (client a) relied on "x" from 20 until 90, but the lease did not start on the server until 30',
    ]);
    expect(check(serverState(5, []), a1.granted(20, 90))).toEqual([
      'op a1 (client a) relied on "x" from 20 until 90, but the server had no such lease',
    ]);
    const gap = [serverState(10, [a1.holds(50, 1)]), relies, serverState(60, [a1.holds(100, 1)])];
    expect(check(...gap)).toHaveLength(1);
  });

  it("reports a fencing token that the server didn't issue", () => {
    expect(check(held, a1.granted(20, 90, 2))).toEqual([
      'op a1 (client a) got fencing token 2 for "x", which the server did not issue to it',
    ]);
  });

  it("ignores leases that the server lost in a fault", () => {
    expect(check(held, relies, fault(50, "exclusion"), serverState(50, []))).toEqual([]);
    expect(check(held, relies, serverState(50, []))).toHaveLength(1);
  });
});

describe("the `answers` history check", () => {
  const check = (...events: HistoryEvent[]) => findViolations("answers", [a1.invokes(0), ...events]);

  it("reports a call that returns an already expired lease", () => {
    expect(check(a1.granted(10, 10), a1.lost(10))).toEqual([
      "op a1 (client a) got a lease at 10 that had already ended",
    ]);
    expect(check(a1.granted(10, 11), a1.lost(11))).toEqual([]);
  });

  it("accepts an already expired lease only if the holder's clocks had stopped before it expired", () => {
    const lagging = (clockLagMs: number) => check({ ...a1.granted(100, 40), clockLagMs }, a1.lost(100));
    expect(lagging(70)).toEqual([]);
    expect(lagging(60)).toHaveLength(1);
  });

  it("reports a release that returns 'lost' if that release is what ended the lease", () => {
    const held = [serverState(5, [a1.holds(100, 1)]), a1.granted(10, 90, 1)];
    const [letGo, gone, answer] = [a1.releasing(20), serverState(25, []), a1.released(30, "lost")];
    expect(check(...held, letGo, gone, answer)).toEqual([
      'op a1 (client a) was told that it lost its lease on "x", but its own release ended it at 25',
    ]);
    expect(check(...held, letGo, gone, a1.released(30, "released"))).toEqual([]);
    expect(check(...held, serverState(15, []), letGo, answer)).toEqual([]);
    expect(check(...held, letGo, gone, fault(26, "exclusion"), answer)).toEqual([]);
  });
});

it("the `capacity` history check reports unexpired holders that exceed the capacity, even after a fault", () => {
  const both = (weight: number, until: number) =>
    serverState(50, [a1.holds(until, 1, { weight: 2 }), b1.holds(100, 2, { weight })], [], { capacity: 3 });
  expect(findViolations("capacity", [both(1, 100)])).toEqual([]);
  expect(findViolations("capacity", [both(2, 50)])).toEqual([]);
  expect(findViolations("capacity", [a1.invokes(0), fault(5, "exclusion"), both(2, 100)])).toEqual([
    'the server holds "x" for op a1 (client a) and op b1, with a total weight of 4, which exceeds the capacity of 3',
  ]);
});

describe("the `lasting` history check", () => {
  const measures = { promptMs: 10, aftermathMs: 50 };
  const asked = a1.invokes(100, { ttlMs: 1000, claimMs: 100, lastsMs: 5000 });
  const [gets, loses] = [a1.granted(110, 200), a1.lost(1110)];
  const check = (...events: HistoryEvent[]) => findViolations("lasting", events, measures);

  it("reports a lease that is lost early when there was no fault", () => {
    expect(check(asked, gets, loses)).toEqual([
      "op a1 (client a) was granted its lease at 110 and lost it at 1110, though it should have lasted 5000 ms and there was no fault",
    ]);
    expect(check(asked, gets, a1.lost(5000))).toEqual([]);
    expect(findViolations("lasting", [asked, gets, loses]), "without promptMs").toEqual([]);
  });

  it("accepts an early loss if the client had a fault or the claim window was too short to confirm", () => {
    expect(check(asked, gets, fault(800, "nothing", { client: "a" }), loses)).toEqual([]);
    expect(check(fault(70, "nothing", { client: "a" }), asked, gets, loses)).toEqual([]);
    expect(check(fault(20, "nothing", { client: "a" }), asked, gets, loses)).toHaveLength(1);
    expect(check(fault(105, "nothing", { client: "b" }), asked, gets, loses)).toHaveLength(1);
    const short = a1.invokes(100, { ttlMs: 1000, claimMs: 5, lastsMs: 5000 });
    expect(check(short, a1.granted(110, 112), a1.lost(112))).toEqual([]);
  });
});

describe("the `loss` history check", () => {
  const held = [a1.invokes(0), a1.granted(10, 100)];
  const check = (...events: HistoryEvent[]) => findViolations("loss", [...held, ...events, endEvent(1000)]);

  it("reports a holder that detects the loss of its lease late or never", () => {
    expect(check(a1.lost(90))).toEqual([]);
    expect(check()).toEqual([
      "op a1 (client a) had a lease that was only valid until 100, but it never detected the loss",
    ]);
    expect(check(a1.lost(130))).toEqual([
      "op a1 (client a) had a lease that was only valid until 100, but it did not detect the loss until 130",
    ]);
    expect(check(a1.lost(103)), "within the tolerance").toEqual([]);
    expect(findViolations("loss", [...held, a1.lost(103), endEvent(1000)], { toleranceMs: 2 })).toHaveLength(
      1,
    );
    expect(findViolations("loss", [...held, endEvent(90)]), "before it ends").toEqual([]);
  });

  it("uses the expiry from the latest extension, and ignores leases released before they expire", () => {
    expect(check(a1.extended(90, 200), a1.lost(200))).toEqual([]);
    expect(check(a1.extended(90, 200), a1.lost(230))).toHaveLength(1);
    expect(check(a1.releasing(90), a1.released(120))).toEqual([]);
    expect(check(a1.releasing(120), a1.released(130, "expired"))).toHaveLength(1);
  });

  describe("with a paused client", () => {
    const frozen = fault(50, "client", { client: "a", until: 500 });

    it("reports a successful extension or release of an expired lease before the loss is detected", () => {
      expect(check(frozen, a1.extended(501, 600))).toEqual([
        "op a1 (client a) had a lease that was only valid until 100, but its lease was extended at 501",
      ]);
      expect(check(frozen, a1.lost(500), a1.extended(501, 600))).toEqual([]);
      expect(check(frozen, a1.releasing(501), a1.released(510))).toEqual([
        "op a1 (client a) had a lease that was only valid until 100, but its release reported success after that",
      ]);
    });

    it("accepts a late release only if the holder's clocks had stopped and the server still had the lease", () => {
      const release = (clockLagMs: number, ...states: HistoryEvent[]) =>
        check(
          frozen,
          ...states,
          { ...a1.releasing(501), clockLagMs },
          serverState(505, []),
          a1.released(510),
        );
      const stored = serverState(60, [a1.holds(110, 1)]);
      expect(release(420, stored)).toEqual([]);
      expect(release(380, stored), "its clocks showed the loss").toHaveLength(1);
      expect(release(420, stored, serverState(200, [b1.holds(300, 2)])), "another holder").toHaveLength(1);
      expect(release(420), "without server states").toHaveLength(1);
    });

    it("reports late detection of a loss if the client resumed in time, unless its clock had stopped", () => {
      const early = fault(50, "client", { client: "a", until: 80 });
      expect(check(early, a1.lost(130))).toHaveLength(1);
      expect(check({ ...early, clockStopped: true }, a1.lost(130))).toEqual([]);
    });
  });
});
