import { describe, expect, it } from "vitest";
import type { HistoryEvent, ServerHolder } from "../event-types.ts";
import { linearizable } from "../linearizable/linearizable.ts";
import { a1, b1, endEvent, fault, findViolations, serverState } from "../test-support/event-builders.ts";

const ALL = 100;
const [reader, writer] = [1, ALL].map((weight) => ({ capacity: ALL, weight }));
const all = { weight: ALL };
const state = (at: number, ...holders: ServerHolder[]) => serverState(at, holders, [], { capacity: ALL });
const check = (promise: string, ...events: HistoryEvent[]) =>
  findViolations(promise, [...events, endEvent(1000)]);
const EVERY = "exclusion capacity agreement fences once conversions answers claims loss".split(" ");
const clean = (...events: HistoryEvent[]) => EVERY.flatMap((promise) => check(promise, ...events));

/** A writer downgrades, and another reader is granted the lock. */
const downgrade = [
  a1.invokes(0, writer),
  state(5, a1.holds(900, 1, all)),
  a1.granted(10, 800, 1),
  b1.invokes(15, reader),
  a1.converting(20, 1),
  state(25, a1.holds(900, 2), b1.holds(900, 3)),
  b1.granted(28, 800, 3),
  a1.converted(30, 2),
  b1.releasing(60),
  state(65, a1.holds(900, 2)),
  b1.released(70),
];

/** The only reader upgrades. */
const upgrade = [
  a1.invokes(0, reader),
  state(5, a1.holds(900, 1)),
  a1.granted(10, 800, 1),
  a1.converting(20, ALL),
  state(25, a1.holds(900, 2, all)),
  a1.converted(30, 2),
];

const back = [a1.converting(75, ALL), state(78, a1.holds(900, 9, all)), a1.converted(80, 9)];
const letGo = [a1.releasing(100), state(105), a1.released(110)];

describe("the `conversions` history check (lock upgrades and downgrades)", () => {
  it("accepts valid downgrades and upgrades", () => {
    expect(clean(...downgrade, ...letGo)).toEqual([]);
    expect(clean(...upgrade, ...letGo)).toEqual([]);
    expect(clean(...downgrade, ...back, ...letGo)).toEqual([]);
  });

  it("reports a conversion that the holder didn't request, or that the server applied twice", () => {
    expect(check("conversions", ...downgrade.filter(({ type }) => type !== "converting"))).toEqual([
      'the server gave op a1 (client a) a weight of 1 on "x" at 25, which the holder had not requested',
    ]);
    expect(check("conversions", ...downgrade, ...back, state(90, a1.holds(900, 10)))).toEqual([
      'the server gave op a1 (client a) a weight of 1 on "x" at 90, which the holder had not requested again',
    ]);
  });

  it("reports a rejected upgrade if there was no other holder", () => {
    const asked = upgrade.slice(0, 4);
    const beside = state(15, a1.holds(900, 1), b1.holds(900, 2));
    expect(check("conversions", ...asked, a1.refused(30))).toEqual([
      'op a1 (client a) was not allowed to change its weight on "x" at 30, though it was the only holder since 20',
    ]);
    const before = [...asked.slice(0, 3), beside, ...asked.slice(3)];
    expect(check("conversions", ...before, a1.refused(30))).toEqual([]);
    expect(check("conversions", ...asked, { ...beside, at: 25 }, a1.refused(30))).toEqual([]);
    expect(check("conversions", ...asked, fault(25, "exclusion"), a1.refused(30))).toEqual([]);
    const delayed = { ...state(25, a1.holds(900, 1)), closedUntil: 40 };
    expect(check("conversions", ...asked, delayed, a1.refused(30))).toEqual([]);
  });
});

describe("history checks on the weight of an upgraded or downgraded lease", () => {
  it("`exclusion` counts a downgrade from its request, but an upgrade only from its reply", () => {
    // The reader acquires the lock before the writer requests a downgrade.
    const both = [a1.granted(10, 800), b1.granted(15, 700)];
    const early = [a1.invokes(0, writer), b1.invokes(0, reader), ...both, a1.converting(20, 1)];
    expect(check("exclusion", ...early)).toHaveLength(1);
    const besides = [a1.invokes(0, reader), b1.invokes(0, reader), ...both, a1.converting(20, ALL)];
    expect(check("exclusion", ...besides, a1.refused(30))).toEqual([]);
    expect(check("exclusion", ...besides, a1.converted(30))).toEqual([
      'op a1 (client a) relied on "x" from 30 until 800 while op b1 (client b) relied on it until 700',
    ]);
  });

  it("`agreement` reports a converted lease that the server didn't record or briefly dropped", () => {
    const told = upgrade.filter((event) => event.type !== "server" || event.at < 20);
    expect(check("agreement", ...told)).toEqual([
      'op a1 (client a) relied on "x" from 30 until 800, but the server had no such lease',
      'op a1 (client a) got fencing token 2 for "x", which the server did not issue to it',
    ]);
    const gap = downgrade.flatMap((event) =>
      event.type === "server" && event.at === 25 ? [state(22), { ...event, at: 26 }] : [event],
    );
    expect(check("agreement", ...gap)).toEqual([
      'op a1 (client a) relied on "x" from 20 until 800, but the server removed the lease at 22',
    ]);
  });
});

describe("history checks on the fencing token of an upgraded or downgraded lease", () => {
  it("`fences` reports an upgrade that doesn't increase the token, in server state or client replies", () => {
    const same = upgrade.map((event) =>
      event.type === "converted"
        ? a1.converted(30, 1)
        : event.type === "server" && event.at === 25
          ? state(25, a1.holds(900, 1, all))
          : event,
    );
    expect(check("fences", ...same)).toEqual([
      'the server gave op a1 (client a) more weight on "x" without a new fencing token (1)',
      'the lock gave op a1 (client a) fencing token 1 for "x" after giving token 1 to op a1 (client a)',
    ]);
    const other = [b1.invokes(0, reader), b1.granted(3, 50, 7), b1.releasing(4)];
    expect(check("fences", ...other, ...upgrade.filter(({ type }) => type !== "server"))).toHaveLength(2);
  });

  it("`fences` accepts a downgrade that keeps the same token", () => {
    const same = downgrade.map((event) => (event.type === "converted" ? a1.converted(30, 1) : event));
    expect(check("fences", ...same.filter(({ type }) => type !== "server"))).toEqual([]);
  });

  it("`fences` accepts an older token if an earlier request for the same downgrade got no reply", () => {
    const writes = [a1.invokes(0, writer), a1.granted(10, 800, 2)];
    const reads = [b1.invokes(30, reader), b1.granted(35, 800, 5), b1.releasing(40)];
    const unanswered = [a1.converting(20, 1), ...reads, a1.converting(50, ALL), a1.converting(60, 1)];
    expect(check("fences", ...writes, ...unanswered, a1.converted(70, 3))).toEqual([]);

    const older = [
      'the lock gave op a1 (client a) fencing token 3 for "x" after giving token 5 to op b1 (client b)',
    ];
    expect(check("fences", ...writes, ...reads, a1.converting(60, 1), a1.converted(70, 3))).toEqual(older);
    // A writer's token must exceed every reader's, regardless of when it was requested.
    const upgrades = [a1.converting(20, ALL), ...reads, a1.converting(60, ALL), a1.converted(70, 3)];
    expect(check("fences", a1.invokes(0, reader), a1.granted(10, 800, 2), ...upgrades)).toEqual(older);
  });

  it("`fences` reports an older token if the downgrade with no response came before a completed upgrade", () => {
    const answered = [a1.converting(12, 1), a1.converting(14, ALL), a1.converted(16, 3)];
    const reads = [b1.invokes(30, reader), b1.granted(35, 800, 5), b1.releasing(40)];
    const events = [a1.invokes(0, writer), a1.granted(10, 800, 2), ...answered, ...reads];
    expect(check("fences", ...events, a1.converting(60, 1), a1.converted(70, 4))).toHaveLength(1);
  });

  it("`effects` reports out-of-order writes after an upgrade, but not after a downgrade", () => {
    expect(check("effects", ...upgrade, a1.writes(40, 2), b1.writes(41, 1))).toHaveLength(1);
    expect(check("effects", ...downgrade, b1.writes(40, 3), a1.writes(41, 2))).toEqual([]);
  });
});

describe("the linearizability check", () => {
  it("accounts for upgrades and downgrades using only client events", () => {
    const seen = (events: readonly HistoryEvent[]) =>
      linearizable(events.filter(({ type }) => type !== "server"));
    const turnedAway = [b1.invokes(40, { capacity: ALL, weight: 1, waits: false }), b1.failed(50)];
    expect(seen(downgrade)).toMatchObject({ verdict: "linearizable" });
    expect(seen([...upgrade, ...turnedAway])).toMatchObject({ verdict: "linearizable" });
    expect(seen([...upgrade.slice(0, 3), ...turnedAway])).toMatchObject({ verdict: "not linearizable" });
  });
});
