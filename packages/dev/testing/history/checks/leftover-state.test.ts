import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "../event-types.ts";
import {
  a1,
  endEvent,
  fault,
  findViolations,
  quietEvent,
  serverState,
} from "../test-support/event-builders.ts";

describe("the `leftovers` history check after the last fault", () => {
  const check = (...events: HistoryEvent[]) =>
    findViolations("leftovers", [a1.invokes(0), ...events, endEvent(1000)], { graceMs: 50 });
  const waits = serverState(20, [], ["a1"]);

  it("reports a failed call's lease or queue entry that remains longer than graceMs", () => {
    const events = [quietEvent(10), serverState(20, [a1.holds(400, 1)]), a1.failed(100)];
    expect(check(...events, serverState(150, []))).toEqual([]);
    expect(check(...events, serverState(160, []))).toEqual([
      'op a1 (client a) ended with the outcome failed at 100, but still holds "x" until 160',
    ]);
    expect(check(...events)).toEqual([
      'op a1 (client a) ended with the outcome failed at 100, but still holds "x" until 400',
    ]);
    expect(check(quietEvent(10), serverState(20, [a1.holds(140, 1)]), a1.failed(100))).toEqual([]);
    expect(check(quietEvent(10), waits, a1.unknown(100))).toEqual([
      'op a1 (client a) ended with the outcome unknown at 100, but still waits for "x" until 1000',
    ]);
  });

  it("accepts a leftover queue entry during faults, after server data loss, or if graceMs isn't set", () => {
    expect(check(a1.failed(10), waits, quietEvent(100), serverState(150, []))).toEqual([]);
    expect(check(a1.failed(10), waits, quietEvent(100), serverState(160, []))).toHaveLength(1);
    expect(check(a1.failed(10), fault(15, "exclusion"), waits, quietEvent(100))).toEqual([]);
    expect(
      findViolations("leftovers", [a1.invokes(0), quietEvent(1), a1.failed(2), waits, endEvent(99)]),
    ).toEqual([]);
  });
});

describe("the `leftovers` history check when every fault is recorded", () => {
  const measures = { promptMs: 50, aftermathMs: 100 };
  const prompt = (...events: HistoryEvent[]) =>
    findViolations("leftovers", [a1.invokes(0), ...events, endEvent(2000)], measures);
  const held = serverState(20, [a1.holds(1500, 1)]);

  it("reports a failed call's lease that remains after promptMs, allowing more time after a fault", () => {
    expect(prompt(held, a1.failed(100), serverState(149, []))).toEqual([]);
    expect(
      prompt(held, fault(120, "nothing", { client: "b" }), a1.failed(100), serverState(160, [])),
    ).toEqual(['op a1 (client a) ended with the outcome failed at 100, but still holds "x" until 160']);
    const late = [held, a1.failed(100), fault(120, "nothing", { client: "a", until: 140 })];
    expect(prompt(...late, serverState(325, []))).toEqual([]);
    expect(prompt(...late, serverState(340, []))).toHaveLength(1);
    expect(prompt(...late, fault(300, "nothing", { client: "a" }), serverState(340, []))).toEqual([]);
  });

  it("starts the cleanup deadline only after an earlier fault's recovery period (aftermathMs)", () => {
    const earlier = [held, fault(30, "nothing", { client: "a" }), a1.failed(100)];
    expect(prompt(...earlier, serverState(179, []))).toEqual([]);
    expect(prompt(...earlier, serverState(190, []))).toHaveLength(1);
  });

  it("ignores expired queue entries", () => {
    const left = (waitMs: number) => {
      const events = [a1.invokes(0, { waitMs }), serverState(20, [], ["a1"]), a1.failed(100), endEvent(2000)];
      return findViolations("leftovers", events, { ...measures, placesEnd: true });
    };
    expect(left(40)).toEqual([]);
    expect(left(100)).toEqual([
      'op a1 (client a) ended with the outcome failed at 100, but still waits for "x" until 202',
    ]);
  });

  it("ignores a lease that first appears after the server rejected the call", () => {
    const away = { ...a1.failed(100), turnedAway: true };
    const repeated = serverState(400, [a1.holds(1500, 1)]);
    expect(prompt(a1.failed(100), repeated)).toHaveLength(1);
    expect(prompt(away, repeated)).toEqual([]);
    expect(prompt(serverState(20, [], ["a1"]), away, repeated)).toHaveLength(1);
  });

  it("ignores a lease that a duplicate request, not the original, created before the call was rejected", () => {
    const away = { ...a1.failed(100), turnedAway: true };
    const repeated = serverState(50, [a1.holds(1500, 1)], [], { byDuplicate: true });
    expect(prompt(repeated, serverState(60, [a1.holds(1500, 1)], ["b1"]), away)).toEqual([]);
    expect(prompt(held, away)).toHaveLength(1);
    expect(prompt(serverState(20, [], ["a1"]), repeated, away), "it was queued before").toHaveLength(1);
    expect(prompt(repeated, a1.unknown(100)), "it was not refused").toHaveLength(1);
  });

  it("reports a lease that remains on the server after its release", () => {
    const letGo = (outcome: "released" | "unknown", goneAt: number) => {
      const ends = [a1.granted(30, 1400, 1), a1.releasing(90), a1.released(100, outcome)];
      return prompt(held, ...ends, serverState(goneAt, []));
    };
    expect(letGo("released", 110)).toEqual([
      'op a1 (client a) finished releasing (outcome: released) at 100, but still holds "x" until 110',
    ]);
    expect(letGo("unknown", 110)).toEqual([]);
    expect(letGo("unknown", 160)).toHaveLength(1);
  });
});

it("the `leaks` history check reports keys that remain on the server at the end", () => {
  expect(findViolations("leaks", [endEvent(10)])).toEqual([]);
  expect(findViolations("leaks", [])).toEqual([]);
  expect(findViolations("leaks", [endEvent(10, 2)])).toEqual([
    "the server still has 2 keys after everything ended and expired",
  ]);
});
