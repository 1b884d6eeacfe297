import { describe, expect, it, vi } from "vitest";
import { manualClock } from "./manual-clock.ts";

describe("manualClock", () => {
  it("moves the monotonic and wall clocks only when advanced", async () => {
    const clock = manualClock(1_000_000);
    expect([clock.now(), clock.wall()]).toEqual([0, 1_000_000]);
    await clock.advance(1.5);
    expect([clock.now(), clock.wall()]).toEqual([1.5, 1_000_001.5]);
  });

  it("fires due timers in order, each at its scheduled time", async () => {
    const clock = manualClock();
    const fired: string[] = [];
    const at = (name: string) => () => void fired.push(`${name} at ${clock.now()}`);
    clock.setTimeout(at("late"), 30);
    clock.setTimeout(at("second"), 20);
    clock.setTimeout(at("first"), 10);
    clock.setTimeout(at("second too"), 20);
    await clock.advance(20);
    expect(fired).toEqual(["first at 10", "second at 20", "second too at 20"]);
    expect([clock.now(), clock.pendingTimers]).toEqual([20, 1]);
  });

  it("fires timers that async code schedules during the same advance() call", async () => {
    const clock = manualClock();
    const done = vi.fn();
    const sleep = (ms: number) => new Promise<void>((resolve) => void clock.setTimeout(resolve, ms));
    const work = async () => {
      for (let round = 0; round < 3; round++) {
        await sleep(10);
        // Reading an in-process response takes many microtasks.
        await new Response(JSON.stringify({ round })).json();
      }
      done(clock.now());
    };
    void work();
    await clock.advance(30);
    expect(done).toHaveBeenCalledWith(30);
  });

  it("doesn't fire a timer that was cleared by another timer due at the same time", async () => {
    const clock = manualClock();
    const never = vi.fn();
    const first = clock.setTimeout(() => clock.clearTimeout(second), 5);
    const second = clock.setTimeout(never, 5);
    await clock.advance(5);
    clock.clearTimeout(first);
    clock.clearTimeout(undefined);
    expect(never).not.toHaveBeenCalled();
    expect(clock.pendingTimers).toBe(0);
  });

  it("jumpWall() changes the wall clock without moving the monotonic clock or firing timers", async () => {
    const clock = manualClock(5_000);
    const never = vi.fn();
    clock.setTimeout(never, 100);
    clock.jumpWall(3_600_000);
    clock.jumpWall(-7_200_000);
    await clock.advance(0);
    expect([clock.now(), clock.wall()]).toEqual([0, 5_000 - 3_600_000]);
    expect(never).not.toHaveBeenCalled();
  });

  it("freeze() moves time forward but defers due timers until the next advance()", async () => {
    const clock = manualClock(0);
    const fired: number[] = [];
    clock.setTimeout(() => fired.push(clock.now()), 10);
    clock.freeze(500);
    expect([clock.now(), clock.wall(), fired]).toEqual([500, 500, []]);
    await clock.advance(0);
    expect(fired).toEqual([500]);
  });

  it("randomBytes() is reproducible with a seed and differs each time without a seed", () => {
    const bytes = (seed?: number) => [...manualClock(0, seed).randomBytes(16)];
    expect(bytes(7)).toEqual(bytes(7));
    expect(bytes(7)).not.toEqual(bytes(8));
    expect(bytes()).not.toEqual(bytes());
    const many = manualClock(0, 1).randomBytes(20_000);
    expect(new Set(many).size).toBe(256);
    expect(many.reduce((sum, byte) => sum + byte, 0) / many.length).toBeCloseTo(127.5, -1);
  });

  it("rejects invalid durations, concurrent advance() calls, and infinite zero-delay timer loops", async () => {
    const clock = manualClock();
    const again = () => void clock.setTimeout(again, 0);
    expect(() => clock.setTimeout(again, 2 ** 31)).toThrow("a timer cannot wait");
    expect(() => clock.setTimeout(again, Number.NaN)).toThrow("a timer cannot wait");
    await expect(clock.advance(-1)).rejects.toThrow("invalid duration");
    expect(() => clock.freeze(Number.POSITIVE_INFINITY)).toThrow("invalid duration");
    const running = clock.advance(1);
    await expect(clock.advance(1)).rejects.toThrow("still running");
    await running;
    again();
    await expect(clock.advance(1)).rejects.toThrow("without time passing");
  });

  it("advance() rejects with the error that a timer callback throws", async () => {
    const clock = manualClock();
    clock.setTimeout(() => {
      throw new Error("from the timer");
    }, 1);
    await expect(clock.advance(1)).rejects.toThrow("from the timer");
    await clock.advance(1);
    expect(clock.now()).toBe(2);
  });
});
