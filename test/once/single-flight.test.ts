import { describe, expect, it, vi } from "vitest";
import type { OnceOptions } from "../../packages/sdk/once/index.ts";
import { cronClient } from "../cron/client.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { inBothWays, slowly } from "./clients.ts";

inBothWays("what once shares with the calls that wait", (connect, f) => {
  function together<T>(key: string, fn: () => Promise<T>, options: OnceOptions<T>) {
    return Promise.allSettled([1, 2, 3, 4].map(() => connect()(key, fn, options)));
  }

  describe("a result that is not kept", () => {
    it.each<[string, NonNullable<OnceOptions["keepForMs"]>]>([
      ["0", 0],
      ["a function that returns 0", () => 0],
      ["a function whose time has passed", () => -5],
    ])("goes to all who wait, and the next call runs again: %s", async (_, keepForMs) => {
      const key = f.name();
      const fn = vi.fn(slowly(() => new Date(5)));
      const outcomes = await together(key, fn, { keepForMs });
      expect(outcomes).toMatchObject(Array(4).fill({ value: { result: new Date(5) } }));
      expect(fn).toHaveBeenCalledOnce();
      expect(await connect().peek(key)).toEqual({ state: "free" });
      const next = await connect()(key, ({ interrupted }) => ({ interrupted }), { keepForMs });
      expect(next).toMatchObject({ outcome: "ran", recorded: true, result: { interrupted: false } });
    });

    it("never goes to a call that came after it", async () => {
      const key = f.name();
      await connect()(key, () => "old", { keepForMs: 0 });
      const outcomes = await together(
        key,
        slowly(() => "new"),
        { keepForMs: 0 },
      );
      expect(outcomes).toMatchObject(Array(4).fill({ value: { result: "new" } }));
    });
  });

  it.each<[string, () => number, RegExp]>([
    ["returns NaN", () => Number.NaN, /keepForMs returned NaN/],
    ["returns no number", () => "3600" as never, /of type string/],
    ["throws", () => JSON.parse(""), /keepForMs threw an error/],
  ])(
    "a keepForMs that %s is reported, and a retry does not repeat the work",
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
  ])("a shared failure keeps the code, status and message of %s", async (_, thrown) => {
    const { code, status, message } = thrown;
    const fn = vi.fn(slowly(() => Promise.reject(thrown)));
    const outcomes = await together(f.name(), fn, { shareFailure: true });
    expect(outcomes).toMatchObject(Array(4).fill({ reason: { code, status, message } }));
    expect(fn).toHaveBeenCalledOnce();
  });

  it("the other fields of an error are not stored", async () => {
    const key = f.name();
    const thrown = Object.assign(new Error("refused"), { authorization: "Bearer secret" });
    await expect(connect()(key, () => Promise.reject(thrown))).rejects.toBe(thrown);
    const record = JSON.stringify(await f.gateway.command("HGETALL", `holdfast:{once:${key}}:task`));
    expect([record.includes("refused"), record.includes("secret")]).toEqual([true, false]);
  });
});

onEveryEngine("a result of once that is not kept", (f) => {
  it("reaches a waiting call although the next attempt has begun", async () => {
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

  it("is returned although the reply to its release is lost, and the next attempt has begun", async () => {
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
