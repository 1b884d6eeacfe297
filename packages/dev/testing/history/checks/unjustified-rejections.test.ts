import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "../event-types.ts";
import { a1, eventsFor, fault, findViolations, serverState } from "../test-support/event-builders.ts";

describe("the `refusals` history check", () => {
  const held = [a1.invokes(0), serverState(5, [a1.holds(1000, 1)]), a1.granted(10, 990, 1)];
  const check = (op: string, ...events: HistoryEvent[]) =>
    findViolations(
      "refusals",
      [...held, ...events, eventsFor(op).invokes(50, { waits: false }), eventsFor(op).failed(60)],
      {
        promptMs: 100,
      },
    );
  const inBackground = [a1.releasing(40), a1.released(40, "unknown")];

  it("accepts a denied non-waiting call if the lock has a holder or a waiter", () => {
    expect(check("a2")).toEqual([]);
    expect(check("b1", ...inBackground)).toEqual([]);
    expect(check("b1", serverState(20, [], ["c1"]))).toEqual([]);
  });

  it("reports a call that is denied a free lock", () => {
    expect(check("b1", serverState(20, []))).toEqual([
      'op b1 (client b) was denied "x" at 60, with no other holders or waiters',
    ]);
  });

  it("reports a client blocked by a lease it has already released, unless there was a fault", () => {
    expect(check("a2", ...inBackground)).toHaveLength(1);
    expect(check("a2", ...inBackground, fault(40, "nothing"))).toEqual([]);
  });
});
