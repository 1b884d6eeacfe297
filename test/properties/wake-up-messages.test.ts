import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type ManualClock, manualClock } from "../../packages/dev/testing/index.ts";
import { instant, msUntil } from "../../packages/sdk/core/clock.ts";
import { createServerClock } from "../../packages/sdk/core/queue/server-clock.ts";

/** A fault in one of a machine's two clocks. The SDK needs the other clock to be correct. */
type ClockFault = "none" | "monotonic clock stops" | "wall clock is set";

/** A faulty machine's clocks. `disturb` triggers the fault once, and `time` is the true time. */
function faultyClock(time: ManualClock, trouble: ClockFault) {
  let stoppedMs = 0;
  let setMs = 0;
  return {
    ...time,
    now: () => time.now() - stoppedMs,
    wall: () => time.wall() + setMs,
    disturb(ms: number) {
      if (trouble === "wall clock is set") setMs += ms;
      if (trouble === "monotonic clock stops") {
        time.freeze(Math.abs(ms));
        stoppedMs += Math.abs(ms);
      }
    },
  };
}

describe("P1 leases granted through a notification", () => {
  const START = 1e12;
  const ms = (max: number) => fc.oneof(fc.integer({ min: 0, max: 50 }), fc.integer({ min: 0, max }));
  const rates = fc.oneof(fc.constantFrom(0.99, 1, 1.01), fc.double({ min: 0.99, max: 1.01, noNaN: true }));
  /** One event, such as a response that reveals the server's clock or a grant notification. */
  const happening = fc.record({
    what: fc.constantFrom("request", "request", "grant", "news", "disturb", "pass"),
    pause: ms(20_000),
    there: ms(5000),
    back: ms(5000),
    /** Milliseconds between this response's arrival and its processing. */
    noted: ms(3000),
    leaseMs: fc.integer({ min: 10, max: 60_000 }),
    /** The rate of the local clock relative to the server's, from now on. */
    rate: rates,
    by: fc.integer({ min: -100_000, max: 100_000 }),
  });
  const scenes = fc.record({
    start: fc.integer({ min: 0, max: 999 }).map((thousandths) => thousandths / 1000),
    steady: fc.option(rates),
    trouble: fc.constantFrom<ClockFault[]>("none", "monotonic clock stops", "wall clock is set"),
    happenings: fc.array(happening, { minLength: 1, maxLength: 25 }),
  });
  /** Converts between local and server time as their relative rate changes. */
  function serverClock(start: number) {
    const pieces: { local: number; server: number; rate: number }[] = [
      { local: 0, server: START + start, rate: 1 },
    ];
    const last = () => pieces.at(-1) ?? { local: 0, server: START, rate: 1 };
    return {
      at: (local: number) => last().server + (local - last().local) / last().rate,
      when: (server: number) => last().local + (server - last().server) * last().rate,
      turn(local: number, rate: number) {
        pieces.push({ local, server: this.at(local), rate });
      },
    };
  }

  it("the client never considers a lease valid after it expires on the server, despite delays and clock faults", async () => {
    let relied = 0;
    await fc.assert(
      fc.property(scenes, async ({ start, steady, trouble, happenings }) => {
        const time = manualClock();
        const clock = faultyClock(time, trouble);
        const server = serverClock(start);
        const shown = () => Math.floor(server.at(time.now()));
        const estimate = createServerClock(clock);
        const heard: { expiry: number; deadline: NonNullable<ReturnType<typeof estimate.deadline>> }[] = [];
        const granted: { at: number; expiry: number; leaseMs: number }[] = [];
        const late: { sentAt: ReturnType<typeof instant>; serverNow: number; notedAt: number }[] = [];

        /** Advances time, checking deadlines right after each moment when the server could reassign the lock. */
        function pass(by: number): void {
          const end = time.now() + by;
          const moments = heard.map(({ expiry }) => server.when(expiry) + 0.001);
          for (const moment of [...moments, end]
            .filter((at) => at > time.now() && at <= end)
            .sort((a, b) => a - b)) {
            time.freeze(Math.max(moment - time.now(), 0));
            for (const { expiry, deadline } of heard)
              if (msUntil(clock, deadline) > 0) expect(shown()).toBeLessThan(expiry);
          }
          for (const answer of late.splice(0)) {
            if (answer.notedAt <= time.now()) estimate.record(answer.sentAt, answer.serverNow);
            else late.push(answer);
          }
        }

        for (const { what, pause, there, back, noted, leaseMs, rate, by } of happenings) {
          pass(pause);
          server.turn(time.now(), steady ?? rate);
          if (what === "request") {
            const sentAt = instant(clock);
            pass(there);
            const serverNow = shown();
            late.push({ sentAt, serverNow, notedAt: time.now() + back + noted });
            pass(back);
          } else if (what === "grant") {
            granted.push({ at: shown(), expiry: shown() + leaseMs, leaseMs });
          } else if (what === "news") {
            for (const { at, expiry, leaseMs } of granted) {
              const deadline = estimate.deadline(at, leaseMs);
              if (!deadline) continue;
              if (msUntil(clock, deadline) > 0) relied++;
              heard.push({ expiry, deadline });
            }
          } else if (what === "disturb") clock.disturb(by);
        }
        for (let i = 0; i < 20; i++) pass(4000);
      }),
      { numRuns: 2500 },
    );
    expect(relied).toBeGreaterThan(300);
  });
});
