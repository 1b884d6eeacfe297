import { describe, expect, it } from "vitest";
import type { HistoryEvent, Invoked } from "../event-types.ts";
import { a1, b1, c1, eventsFor, fault, findViolations, serverState } from "../test-support/event-builders.ts";

describe("the `fences` history check on tokens that clients received", () => {
  const turns = (first: number, second: number, ...more: HistoryEvent[]) =>
    findViolations(
      "fences",
      [
        a1.invokes(0),
        a1.granted(10, 50, first),
        a1.releasing(20),
        b1.invokes(30),
        b1.granted(40, 90, second),
        ...more,
      ].sort((a, b) => a.at - b.at),
    );

  it("reports a fencing token that isn't greater than the previous token, even after a fault", () => {
    expect(turns(1, 2)).toEqual([]);
    expect(turns(2, 1)).toEqual([
      'the lock gave op b1 (client b) fencing token 1 for "x" after giving token 2 to op a1 (client a)',
    ]);
    expect(turns(2, 2)).toEqual([
      'op b1 (client b) got fencing token 2 for "x", which op a1 (client a) already has',
    ]);
    for (const breaks of ["nothing", "order", "exclusion"] as const)
      expect(turns(2, 1, fault(25, breaks)), breaks).toHaveLength(1);
    for (const fence of [Number.NaN, 1.5, 2 ** 60]) expect(turns(1, fence), `${fence}`).toHaveLength(1);
  });

  it("requires increasing tokens for concurrent calls only if their leases are mutually exclusive", () => {
    const together = (a: Partial<Invoked>, b: Partial<Invoked>, fences: [number, number], at = 30) =>
      findViolations("fences", [
        a1.invokes(0, a),
        b1.invokes(0, b),
        a1.granted(10, 20, fences[0]),
        b1.granted(at, 60, fences[1]),
      ]);
    const [one, all] = [{ capacity: 10 }, { capacity: 10, weight: 10 }];
    expect(together({}, {}, [1, 2])).toEqual([]);
    expect(together({}, {}, [2, 1])).toHaveLength(1);
    expect(together(one, all, [1, 2])).toEqual([]);
    expect(together(one, all, [2, 1])).toHaveLength(1);
    expect(together(one, one, [2, 1])).toEqual([]);
  });

  it("accepts an older token that arrives late if the server lost that lease in a fault", () => {
    const asked = [a1.invokes(0), b1.invokes(0)];
    const grants = [b1.granted(30, 60, 2), a1.granted(40, 90, 1)];
    expect(findViolations("fences", [...asked, fault(20, "exclusion"), ...grants])).toEqual([]);
    expect(findViolations("fences", [...asked, ...grants])).toHaveLength(1);
  });

  it("accepts an older token from a downgrade whose reply arrived after the lease expired", () => {
    const converted = (until: number) =>
      findViolations("fences", [
        a1.invokes(0, { capacity: 10, weight: 10 }),
        a1.granted(10, until, 1),
        a1.converting(15, 1),
        b1.invokes(30, { capacity: 10, weight: 10 }),
        b1.granted(40, 50, 3),
        a1.converted(60, 2),
      ]);
    expect(converted(20)).toEqual([]);
    expect(converted(90)).toHaveLength(1);
  });

  it("compares the token of a lease that arrived expired only with tokens received before its request", () => {
    const other = [b1.invokes(0), b1.granted(30, 35, 2)];
    expect(findViolations("fences", [a1.invokes(0), ...other, a1.granted(40, 20, 1)])).toEqual([]);
    expect(findViolations("fences", [a1.invokes(0), ...other, a1.granted(40, 41, 1)])).toHaveLength(1);
    expect(findViolations("fences", [...other, a1.invokes(32), a1.granted(40, 34, 1)])).toHaveLength(1);
  });

  it("checks the tokens of each lock name separately", () => {
    const names = ["x", "y"];
    const before = [a1.invokes(0, { names }), a1.granted(10, 20, 7, 3), b1.invokes(30, { names })];
    expect(findViolations("fences", [...before, b1.granted(40, 90, 8, 4)])).toEqual([]);
    expect(findViolations("fences", [...before, b1.granted(40, 90, 8, 2)])).toHaveLength(1);
  });
});

describe("the `fences` history check on tokens in server snapshots", () => {
  const asked = [a1.invokes(0), b1.invokes(0), c1.invokes(0)];
  const states = (...fences: number[]) =>
    fences.map((fence, i) => serverState(10 + i, [eventsFor(`${"abc"[i]}1`).holds(100, fence)]));

  it("reports a fencing token that isn't greater than all earlier tokens", () => {
    expect(findViolations("fences", [...asked, ...states(1, 2, 3)])).toEqual([]);
    expect(findViolations("fences", [...asked, ...states(1, 3, 2)])).toEqual([
      'the server gave op c1 (client c) fencing token 2 for "x" after giving token 3 to op b1 (client b)',
    ]);
    expect(findViolations("fences", [...asked, ...states(1, 2, 1)])).toEqual([
      'the server gave fencing token 1 for "x" to both op a1 (client a) and op c1 (client c)',
    ]);
  });

  it("accepts tokens issued together in any order if they exceed all earlier tokens", () => {
    const together = (...fences: [number, number]) => {
      const holders = [a1.holds(100, 5), b1.holds(100, fences[0]), c1.holds(100, fences[1])];
      const [before, after] = [
        serverState(10, holders.slice(0, 1)),
        serverState(20, holders, [], { capacity: 3 }),
      ];
      return findViolations("fences", [...asked, before, after]);
    };
    expect(together(7, 6)).toEqual([]);
    expect(together(7, 4)).toHaveLength(1);
  });
});

describe("the `effects` history check", () => {
  const check = (...events: HistoryEvent[]) =>
    findViolations("effects", [a1.invokes(0), b1.invokes(0), ...events]);

  it("reports a write that was accepted after a write with a newer fencing token", () => {
    expect(check(b1.writes(70, 2), a1.writes(80, 1))).toEqual([
      'a write by op a1 (client a) to "x" with fencing token 1 was accepted after a write by op b1 (client b) with token 2',
    ]);
    expect(check(a1.writes(65, 1), b1.writes(70, 2), b1.writes(80, 2))).toEqual([]);
    expect(check(b1.writes(70, 2), a1.writes(80, 1, false)), "refused").toEqual([]);
    expect(check(b1.writes(70, undefined), a1.writes(80, undefined)), "without fences").toEqual([]);
  });

  it("accepts out-of-order writes between shared holders, but not after an exclusive holder's write", () => {
    const asked = (weight: number) => [
      a1.invokes(0, { capacity: 3 }),
      b1.invokes(0, { capacity: 3, weight }),
    ];
    const both = [b1.writes(70, 2), a1.writes(80, 1)];
    expect(findViolations("effects", [...asked(1), ...both])).toEqual([]);
    expect(findViolations("effects", [...asked(3), ...both])).toHaveLength(1);
  });
});
