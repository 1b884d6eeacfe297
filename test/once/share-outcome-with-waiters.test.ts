import { describe, expect, it, vi } from "vitest";
import type { OnceOptions } from "../../packages/sdk/once/index.ts";
import { cronClient } from "../cron/client-helpers.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { delayed, inBothRequestModes } from "./request-mode-helpers.ts";

inBothRequestModes("once() sharing an outcome with waiting calls", (connect, f) => {
  function together<T>(key: string, fn: () => Promise<T>, options: OnceOptions<T>) {
    return Promise.allSettled([1, 2, 3, 4].map(() => connect()(key, fn, options)));
  }

  describe("when keepForMs is zero or negative", () => {
    it.each<[string, NonNullable<OnceOptions["keepForMs"]>]>([
      ["0", 0],
      ["a function that returns 0", () => 0],
      ["a function that returns a negative number", () => -5],
    ])(
      "returns the result to all waiting calls, and runs again on the next call (keepForMs is %s)",
      async (_, keepForMs) => {
        const key = f.name();
        const fn = vi.fn(delayed(() => new Date(5)));
        const outcomes = await together(key, fn, { keepForMs });
        expect(outcomes).toMatchObject(Array(4).fill({ value: { result: new Date(5) } }));
        expect(fn).toHaveBeenCalledOnce();
        expect(await connect().peek(key)).toEqual({ state: "free" });
        const next = await connect()(key, ({ interrupted }) => ({ interrupted }), { keepForMs });
        expect(next).toMatchObject({ outcome: "ran", recorded: true, result: { interrupted: false } });
      },
    );

    it("doesn't return the result to calls that start after the run has finished", async () => {
      const key = f.name();
      await connect()(key, () => "old", { keepForMs: 0 });
      const outcomes = await together(
        key,
        delayed(() => "new"),
        { keepForMs: 0 },
      );
      expect(outcomes).toMatchObject(Array(4).fill({ value: { result: "new" } }));
    });
  });

  it.each<[string, () => number, RegExp]>([
    ["returns NaN", () => Number.NaN, /keepForMs returned NaN/],
    ["returns a string", () => "3600" as never, /of type string/],
    ["throws", () => JSON.parse(""), /keepForMs threw an error/],
  ])(
    "rejects with invalid-argument but still stores the result if the keepForMs function %s",
    async (_, keepForMs, message) => {
      const key = f.name();
      await expect(connect()(key, () => "token", { keepForMs })).rejects.toMatchObject({
        code: "invalid-argument",
        message: expect.stringMatching(message),
      });
      const retry = await connect()(key, () => "next", { keepForMs });
      expect(retry).toMatchObject({ outcome: "remembered", result: "token" });
    },
  );

  it.each([
    ["an error", Object.assign(new TypeError("refused"), { code: "invalid_grant", status: 400 })],
    ["a plain object", { code: "expired", status: 401, message: "the session has ended" }],
    ["an error with a long message", Object.assign(new Error("x".repeat(3000)), { code: 7, status: "bad" })],
  ])("with shareFailure, gives every call the code, status, and message of %s", async (_, thrown) => {
    const { code, status, message } = thrown;
    const fn = vi.fn(delayed(() => Promise.reject(thrown)));
    const outcomes = await together(f.name(), fn, { shareFailure: true });
    expect(outcomes).toMatchObject(Array(4).fill({ reason: { code, status, message } }));
    expect(fn).toHaveBeenCalledOnce();
  });

  it("doesn't store an error's custom fields, such as authorization", async () => {
    const key = f.name();
    const thrown = Object.assign(new Error("refused"), { authorization: "Bearer secret" });
    await expect(connect()(key, () => Promise.reject(thrown))).rejects.toBe(thrown);
    const record = JSON.stringify(await f.gateway.command("HGETALL", `holdfast:{once:${key}}:task`));
    expect([record.includes("refused"), record.includes("secret")]).toEqual([true, false]);
  });
});

onEveryEngine("once() with keepForMs: 0", (f) => {
  it("returns the first run's result to a waiting call even if the next run has started", async () => {
    const key = f.name();
    async function start(result: string) {
      const [began, mayEnd] = [gate(), gate()];
      const work = () => {
        began.open();
        return mayEnd.opened.then(() => result);
      };
      const outcome = cronClient(f).once(key, work, { keepForMs: 0 });
      await began.opened;
      return () => {
        mayEnd.open();
        return outcome;
      };
    }
    const endFirst = await start("first");
    const waiter = cronClient(f);
    const waiting = waiter.once(key, () => "own", { keepForMs: 0 });
    await vi.waitFor(() => expect(waiter.network.requests.length).toBeGreaterThan(1));
    waiter.network.fail({ action: "status", times: Number.POSITIVE_INFINITY });
    await endFirst();
    const endSecond = await start("second");
    waiter.network.clear();
    expect(await waiting).toEqual({ outcome: "remembered", result: "first" });
    await endSecond();
  });

  it.each([
    ["combined", "ours", "theirs"],
    ["combined", "other", "own"],
    ["separate", "ours", "theirs"],
    ["separate", "other", "own"],
  ])(
    "gives a waiting call another call's result only if their fingerprints match (%s requests, %s)",
    async (mode, fingerprint, result) => {
      const key = f.name();
      // The lock is held but no run has started, so there's no fingerprint to compare yet.
      const blocker = await f.client().locks.acquire(`once:${key}`);
      const { once, network } = cronClient(f, mode === "separate" ? { locks: f.client().locks } : {});
      const waiting = once(key, () => "own", { keepForMs: 0, fingerprint: "ours" });
      await vi.waitFor(() => expect(network.requests.length).toBeGreaterThan(6), 5000);
      network.fail({ action: "status", times: Number.POSITIVE_INFINITY });
      await vi.waitFor(() => expect(network.requests.at(-1)?.faults).toHaveLength(1), 5000);
      await blocker.release();
      await cronClient(f).once(key, () => "theirs", { keepForMs: 0, fingerprint });
      network.clear();
      expect(await waiting).toMatchObject({ result });
    },
  );

  it("returns its own result if the release reply is lost and another call runs in the meantime", async () => {
    const key = f.name();
    const { once, network } = cronClient(f);
    await once(f.name(), () => "loads the scripts");
    const work = () => {
      network.fail({ action: "status", afterExecuting: true, times: 3 });
      return "first";
    };
    const outcome = once(key, work, { keepForMs: 0 });
    await vi.waitFor(
      async () =>
        expect(await f.gateway.command("HGET", `holdfast:{once:${key}}:task`, "state")).toBe("idle"),
      { interval: 5 },
    );
    await cronClient(f).once(key, () => "second");
    expect(await outcome).toMatchObject({ outcome: "ran", result: "first" });
    expect(await once(key, () => "third")).toEqual({ outcome: "remembered", result: "second" });
  });
});
