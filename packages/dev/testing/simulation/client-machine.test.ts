import { describe, expect, it } from "vitest";
import { createRandom } from "../seeded-random.ts";
import { createMachine, type Machine } from "./client-machine.ts";
import { createVirtualTime } from "./virtual-time.ts";

function machine(seed = 1) {
  const time = createVirtualTime();
  const made = createMachine(time, createRandom(seed, "machine"));
  return { advance: time.advance, machine: made, clock: made.clock };
}

describe("a simulated machine", () => {
  it("has a clock that drifts at its own rate, within 1% of true time", async () => {
    const rates = new Set<number>();
    for (let seed = 0; seed < 50; seed++) {
      const { advance, clock, machine: made } = machine(seed);
      const from = clock.now();
      await advance(10_000);
      expect(clock.now() - from).toBeCloseTo(10_000 * made.rate, 3);
      expect(Math.abs(made.rate - 1)).toBeLessThan(0.01);
      rates.add(made.rate);
    }
    expect(rates.size).toBe(50);
  });

  it("fires timers according to its own clock and skips cleared timers", async () => {
    const { advance, clock } = machine();
    const fired: number[] = [];
    const from = clock.now();
    clock.setTimeout(() => fired.push(clock.now() - from), 1000);
    clock.clearTimeout(clock.setTimeout(() => fired.push(-1), 500));
    await advance(2000);
    expect(fired).toHaveLength(1);
    expect(Math.abs((fired[0] ?? 0) - 1000)).toBeLessThan(2);
  });

  it("defers timers and messages while frozen and runs them when it resumes", async () => {
    const { advance, clock, machine: made } = machine();
    const seen: string[] = [];
    clock.setTimeout(() => seen.push("timer"), 100);
    made.freeze(5000, false);
    const from = clock.now();
    await advance(1000);
    made.deliver(() => seen.push("reply"));
    expect(seen).toEqual([]);
    await advance(4500);
    expect(seen.sort()).toEqual(["reply", "timer"]);
    expect(clock.now() - from).toBeGreaterThan(5000);
  });

  it("stops its monotonic clock and timers, but not the wall clock, while it is suspended", async () => {
    const { advance, clock, machine: made } = machine();
    const [now, wall] = [clock.now(), clock.wall()];
    let fired = false;
    clock.setTimeout(() => {
      fired = true;
    }, 1000);
    made.freeze(5000, true);
    await advance(5500);
    expect(clock.now() - now).toBeLessThan(600);
    expect(clock.wall() - wall).toBeGreaterThan(5400);
    expect(fired).toBe(false);
    await advance(1000);
    expect(fired).toBe(true);
  });

  it("runs no timers and receives no messages after it's killed", async () => {
    const { advance, clock, machine: made } = machine();
    const seen: string[] = [];
    clock.setTimeout(() => seen.push("timer"), 100);
    made.kill();
    made.deliver(() => seen.push("reply"));
    await advance(1000);
    expect(seen).toEqual([]);
  });
});

describe("a simulated Cloudflare Worker", () => {
  async function afterComputing(next: (made: Machine, passedMs: () => number) => void) {
    const time = createVirtualTime();
    const made = createMachine(time, createRandom(1, "machine"), 0, true);
    const from = made.clock.now();
    void made.block(20_000).then(() => next(made, () => Math.round(made.clock.now() - from)));
    await time.advance(21_000);
  }

  it("doesn't advance its clock during synchronous computation", async () => {
    const seen: number[] = [];
    await afterComputing((made, passedMs) => seen.push(passedMs(), Math.round(made.lagMs / 10) * 10));
    expect(seen).toEqual([0, 20_000]);
  });

  it("fires a timer set from a stale clock immediately, and advances the clock only to its due time", async () => {
    const seen: number[] = [];
    await afterComputing((made, passedMs) =>
      made.clock.setTimeout(() => seen.push(passedMs(), Math.round(made.lagMs / 10) * 10), 5000),
    );
    expect(seen).toEqual([5000, 15_000]);
  });

  it("fires overdue timers in order of due time", async () => {
    const seen: number[] = [];
    await afterComputing((made, passedMs) => {
      for (const ms of [5000, 100, 2000]) made.clock.setTimeout(() => seen.push(passedMs()), ms);
    });
    expect(seen).toEqual([100, 2000, 5000]);
  });

  it("updates its clock to the true time when a message arrives", async () => {
    const seen: number[] = [];
    await afterComputing((made, passedMs) => made.deliver(() => seen.push(passedMs())));
    expect(seen).toEqual([20_000]);
  });
});
