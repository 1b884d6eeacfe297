import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "../event-types.ts";
import { a1, b1, eventsFor, fault, findViolations, serverState } from "../test-support/event-builders.ts";

describe("the `once` history check", () => {
  const check = (...events: HistoryEvent[]) => findViolations("once", [a1.invokes(0), ...events]);
  const attempt = (id: string) => ({ attempt: id });

  it("reports a call that is granted the lock twice or after it failed", () => {
    const grant = a1.granted(20, 90, 1);
    expect(check(grant)).toEqual([]);
    expect(check(grant, grant)).toEqual(["op a1 (client a) was granted the lock twice"]);
    expect(check(a1.failed(10), grant)).toEqual([
      "op a1 (client a) was granted the lock after it had ended with the outcome failed",
    ]);
  });

  it("reports an attempt that gets two fencing tokens, unless the server lost data", () => {
    const first = serverState(10, [a1.holds(50, 1, attempt("i"))]);
    const again = (id: string) => serverState(70, [a1.holds(90, 2, attempt(id))]);
    expect(check(first, serverState(60, []), again("i"))).toEqual([
      'the server held "x" for op a1 (client a) again at 70, for the same attempt with fencing token 2 after token 1',
    ]);
    expect(check(first, serverState(60, []), again("ii"))).toEqual([]);
    expect(check(first, fault(60, "exclusion"), serverState(60, []), again("i"))).toEqual([]);
  });

  it("accepts a duplicate grant after enough other grants for the server to forget the first", () => {
    const others = Array.from({ length: 3 }, (_, i) =>
      serverState(20 + i, [eventsFor(`b${i}`).holds(90, 2 + i)]),
    );
    const events = [serverState(10, [a1.holds(90, 1)]), ...others, serverState(70, [a1.holds(90, 9)])];
    expect(findViolations("once", events, { remembered: 3 })).toEqual([]);
    expect(findViolations("once", events, { remembered: 4 })).toHaveLength(1);
  });

  it("reports a call that holds two leases concurrently, but doesn't treat an extension as a second lease", () => {
    const twice = (until: number) => {
      const holders = [a1.holds(until, 1, attempt("i")), a1.holds(90, 2, attempt("ii"))];
      const states = [serverState(10, holders.slice(0, 1)), serverState(50, holders)];
      return check(...states.map((state) => ({ ...state, capacity: 2 })));
    };
    expect(twice(60)).toEqual(['the server held "x" for op a1 (client a) twice at 50']);
    expect(twice(50)).toEqual([]);
    expect(
      check(serverState(10, [a1.holds(50, 1)]), serverState(30, [a1.holds(80, 1)]), serverState(80, [])),
    ).toEqual([]);
  });

  it("reports a call that is queued twice, or is queued while it holds the lock", () => {
    expect(check(serverState(10, [], ["a1"]), serverState(20, [], ["a1", "b1", "a1"]))).toEqual([
      'op a1 (client a) waits for "x" at 20 though it already waits for it',
    ]);
    expect(check(serverState(10, [a1.holds(50, 1)], ["a1"]))).toEqual([
      'op a1 (client a) waits for "x" at 10 though it already holds it',
    ]);
    expect(check(serverState(60, [a1.holds(50, 1)], ["a1"]))).toEqual([]);
  });
});

describe("the `withdrawals` history check", () => {
  const check = (...events: HistoryEvent[]) =>
    findViolations("withdrawals", [a1.invokes(0), b1.invokes(0), a1.unknown(10), ...events]);
  const held = serverState(5, [a1.holds(100, 1)]);
  const late = serverState(30, [a1.holds(100, 1)]);

  it("reports a canceled attempt that still holds the lock or is still queued", () => {
    expect(check(held, serverState(20, []), a1.withdrawn(20), serverState(30, [], ["b1"]))).toEqual([]);
    expect(check(held, a1.withdrawn(20), serverState(30, []))).toEqual([
      'op a1 (client a) had its request for "x" canceled at 20, but still holds the lock at 20',
    ]);
    expect(check(serverState(5, [b1.holds(100, 1)], ["a1"]), a1.withdrawn(20))).toEqual([
      'op a1 (client a) had its request for "x" canceled at 20, but still waits for the lock at 20',
    ]);
  });

  it("reports a canceled attempt that a late request restores, unless the server lost data", () => {
    expect(check(a1.withdrawn(20), late)).toEqual([
      'op a1 (client a) had its request for "x" canceled at 20, but still holds the lock at 30',
    ]);
    expect(check(a1.withdrawn(20), fault(25, "exclusion"), late)).toEqual([]);
  });

  it("accepts a grant to a new attempt of the same call after a cancellation", () => {
    const first = { ...a1.withdrawn(20), attempt: "1" } as HistoryEvent;
    expect(check(first, serverState(30, [a1.holds(100, 1, { attempt: "2" })]))).toEqual([]);
    expect(check(first, serverState(30, [a1.holds(100, 1, { attempt: "1" })]))).toHaveLength(1);
  });
});
