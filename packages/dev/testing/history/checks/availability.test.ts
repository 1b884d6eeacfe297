import { describe, expect, it } from "vitest";
import type { Fault, HistoryEvent } from "../event-types.ts";
import { a1, fault, findViolations } from "../test-support/event-builders.ts";

describe("the `outages` history check", () => {
  const granted = [a1.invokes(0, { ttlMs: 10_000, lastsMs: 60_000 }), a1.granted(10, 9900, 1)];
  const check = (during: Fault) =>
    findViolations("outages", [...granted, during, a1.lost(9900)], { recoveryMs: 1200 });
  const outage = (until: number, more: Partial<Fault> = {}) =>
    fault(3000, "nothing", { until, only: "requests", ...more });

  it("reports an auto-renewed lease that was lost even though the outage ended in time to renew it", () => {
    expect(check(outage(6000))).toEqual([
      "op a1 (client a) lost its renewed lease at 9900, though its server had responded to every request since 6000",
    ]);
    expect(check(outage(9000))).toEqual([]);
  });

  it("reports a lost lease if the outage affected only another shard", () => {
    expect(check(outage(20_000, { names: ["x"] }))).toEqual([]);
    expect(check(outage(20_000, { names: ["y"] }))).toHaveLength(1);
  });

  it("ignores a lease that expires while its release is in flight", () => {
    const events = [...granted, a1.releasing(3000), outage(3000), a1.lost(9900)];
    expect(findViolations("outages", events, { recoveryMs: 1200 })).toEqual([]);
  });

  it("accepts a lost lease if the client itself was paused", () => {
    expect(check(fault(3000, "client", { client: "a", until: 4000 }))).toEqual([]);
  });
});

describe("the `availability` history check", () => {
  const call = [a1.invokes(1000, { ttlMs: 5000 }), { ...a1.unknown(1100), unavailable: true }];
  const check = (...faults: HistoryEvent[]) =>
    findViolations("availability", [...faults, ...call], { promptMs: 100, aftermathMs: 500 });

  it("reports a call that fails as unavailable when there was no fault", () => {
    expect(check()).toEqual([
      "op a1 (client a) was told at 1100 that the server was unavailable, though there was no fault",
    ]);
    expect(check(fault(900, "nothing"))).toEqual([]);
  });

  it("reports a non-waiting call that takes longer than tryMs to fail as unavailable", () => {
    const events = [
      fault(0, "nothing"),
      a1.invokes(0, { waits: false }),
      { ...a1.unknown(9000), unavailable: true },
    ];
    expect(findViolations("availability", events, { promptMs: 100, aftermathMs: 500, tryMs: 5000 })).toEqual([
      "op a1 (client a) was a non-waiting call, but took 9000 ms to report that the server was unavailable",
    ]);
  });

  it("reports an unavailable error if the only fault was a pause (feltMs: 0) ending as the call began", () => {
    expect(check(fault(0, "client", { client: "a", until: 1000, feltMs: 0 }))).toHaveLength(1);
  });
});
