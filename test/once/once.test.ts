import { describe, expect, it, vi } from "vitest";
import type { OnceOptions, OnceRun } from "../../packages/sdk/cron/index.ts";
import { cronClient, throwing } from "../cron/client-helpers.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine } from "../support/fixture.ts";

onEveryEngine("once", (f) => {
  it("runs the function once, and returns its result to concurrent and later calls", async () => {
    const key = f.name();
    const charge = vi.fn(async () => {
      await new Promise((resolve) => setTimeout(resolve, 50));
      return { id: "ch_1", amount: 420 };
    });
    const call = () => cronClient(f).once(key, charge);
    const outcomes = await Promise.all(Array.from({ length: 5 }, call));
    const remembered = { outcome: "remembered", result: { id: "ch_1", amount: 420 } };
    expect(outcomes.filter(({ outcome }) => outcome === "ran")).toMatchObject([{ recorded: true }]);
    for (const { result } of outcomes) expect(result).toEqual(remembered.result);
    expect(await call()).toEqual(remembered);
    expect(charge).toHaveBeenCalledOnce();
  });

  it("times out with waitMs: 0 during a run, and rejects a different fingerprint during and after it", async () => {
    const key = f.name();
    const [began, end] = [gate(), gate()];
    const { once } = cronClient(f);
    const work = async () => {
      began.open();
      await end.opened;
    };
    const first = once(key, work, { fingerprint: "body-1" });
    await began.opened;
    const call = (options: OnceOptions) => cronClient(f).once(key, () => expect.unreachable(), options);
    await expect(call({ waitMs: 0 })).rejects.toMatchObject({
      code: "timeout",
      freeInMs: expect.toSatisfy((ms: number) => ms > 20_000 && ms <= 30_000),
    });
    await expect(call({ fingerprint: "body-2" })).rejects.toMatchObject({ code: "kind-mismatch" });
    end.open();
    await first;
    await expect(call({ fingerprint: "body-2" })).rejects.toMatchObject({ code: "kind-mismatch" });
    for (const options of [{}, { fingerprint: "body-1" }])
      expect(await call(options)).toEqual({ outcome: "remembered", result: undefined });
  });

  it("runs again after the function has thrown", async () => {
    const key = f.name();
    const { once } = cronClient(f);
    const failing = () => once(key, () => Promise.reject(new Error("card declined")));
    await expect(failing()).rejects.toThrow("card declined");
    await expect(failing()).rejects.toThrow("card declined");
    expect(await once(key, ({ attempt }) => attempt)).toMatchObject({ outcome: "ran", result: 3 });
  });

  it("accepts a new fingerprint after a failure, and then rejects the old fingerprint", async () => {
    const key = f.name();
    const { once } = cronClient(f);
    await expect(once(key, throwing("declined"), { fingerprint: "card-1" })).rejects.toThrow("declined");
    expect(await once(key, () => "paid", { fingerprint: "card-2" })).toMatchObject({ outcome: "ran" });
    await expect(once(key, () => 1, { fingerprint: "card-1" })).rejects.toMatchObject({
      code: "kind-mismatch",
    });
  });

  it("runs a waiting call with interrupted: true after the running client crashes", async () => {
    const key = f.name();
    const crashing = cronClient(f);
    const began = gate();
    const hang = ({ interrupted }: OnceRun) => {
      expect(interrupted).toBe(false);
      crashing.crash();
      began.open();
      return new Promise(() => {});
    };
    crashing.once(key, hang, { ttlMs: 500, graceMs: 0 }).catch(() => {});
    await began.opened;
    const { result } = await cronClient(f).once(key, ({ attempt, interrupted }) => ({
      attempt,
      interrupted,
    }));
    expect(result).toEqual({ attempt: 2, interrupted: true });
  });

  it("doesn't count an attempt if every reply to its start request is lost", async () => {
    const key = f.name();
    const work: Promise<unknown>[] = [];
    const { once, network } = cronClient(f, { waitUntil: (one) => void work.push(one) });
    await once(f.name(), () => "loads the scripts");
    network.fail({ action: "status", afterExecuting: true, times: 4 });
    await expect(once(key, () => expect.unreachable(), { waitMs: 0 })).rejects.toMatchObject({
      code: "unavailable",
    });
    await Promise.all(work);
    const { result } = await once(key, ({ attempt, interrupted }) => ({ attempt, interrupted }));
    expect(result).toEqual({ attempt: 1, interrupted: false });
  });

  describe("when the function throws", () => {
    async function fiveCalls(optionsOf: (i: number) => OnceOptions) {
      const key = f.name();
      const origin = vi.fn(async () => {
        await new Promise((resolve) => setTimeout(resolve, 300));
        throw new TypeError("origin down");
      });
      const call = (i: number) => cronClient(f).once(key, origin, optionsOf(i)).catch(String);
      const errors = await Promise.all([0, 1, 2, 3, 4].map(call));
      expect(errors).toEqual(Array(5).fill("TypeError: origin down"));
      return origin.mock.calls.length;
    }

    it("runs the function again for each waiting call by default", async () => {
      expect(await fiveCalls(() => ({}))).toBe(5);
    });

    it("runs the function once and rejects all waiting calls with its error if shareFailure is set", async () => {
      expect(await fiveCalls(() => ({ shareFailure: true }))).toBe(1);
    });

    it("doesn't share an error from before the call started, even with shareFailure", async () => {
      const key = f.name();
      const { once } = cronClient(f);
      await expect(once(key, throwing("down"))).rejects.toThrow("down");
      const slow = () => new Promise((resolve) => setTimeout(resolve, 300, "up"));
      const both = await Promise.all([1, 2].map(() => once(key, slow, { shareFailure: true })));
      expect(both).toMatchObject([{ result: "up" }, { result: "up" }]);
    });
  });

  describe("forget", () => {
    it("lets the next call run again, with any fingerprint", async () => {
      const key = f.name();
      const { once } = cronClient(f);
      await once(key, () => new Date(0), { fingerprint: "a" });
      expect(await once.forget(key)).toBe(true);
      expect(await once(key, () => "new", { fingerprint: "b" })).toMatchObject({ outcome: "ran" });
      expect(await once(key, () => "newer")).toEqual({ outcome: "remembered", result: "new" });
    });

    it("isn't undone by delayed duplicates of the original call's requests", async () => {
      const key = f.name();
      const { once, network } = cronClient(f);
      await once(f.name(), () => "loads the scripts");
      network.clear();
      await once(key, () => "old");
      const requests = [...network.requests];
      await once.forget(key);
      for (const request of requests) await f.deliver(request);
      expect(await once(key, ({ interrupted }) => interrupted)).toMatchObject({
        outcome: "ran",
        result: false,
      });
    });

    it("P3 doesn't delete a newer result if the network redelivers an old forget request", async () => {
      const key = f.name();
      const { once, network } = cronClient(f);
      const requests = [];
      for (const result of ["old", "older"]) {
        await once(key, () => result);
        await once.forget(key);
        requests.push(...network.requests.slice(-1));
      }
      await once(key, () => "new");
      for (const request of requests) await f.deliver(request);
      expect(await once(key, () => "again")).toEqual({ outcome: "remembered", result: "new" });
    });

    it("returns false for a running key, and stores nothing for an unknown key", async () => {
      const [key, unknown] = [f.name(), f.name()];
      const { once } = cronClient(f);
      expect(await once(key, () => once.forget(key))).toMatchObject({ result: false, recorded: true });
      expect(await once.forget(unknown)).toBe(true);
      expect(await f.gateway.command("KEYS", `*${unknown}}*`)).toEqual([]);
    });
  });

  it("accepts any string as key, and keeps keys separate", async () => {
    const { once } = cronClient(f);
    const keys = ["a b", "a%20b", "{x}", "ключ", "\ud800", "a", "a:task"].map((key) => `${f.name()}${key}`);
    for (const key of keys) await once(key, () => key);
    for (const key of keys) expect(await once(key, () => "other")).toMatchObject({ result: key });
  });
});

onEveryEngine("a cron job", (f) => {
  it("treats names as equal if they differ only in Unicode normalization or surrounding whitespace", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const names = [`${job} caf\u00E9`, `${job} cafe\u0301`, `${job} caf\u00E9 \r\n`];
    const fn = vi.fn();
    for (const name of names) await cron.run({ job: name, occurrence: "run \u00E9" }, fn);
    await cron.run({ job: names[0] ?? "", occurrence: " run e\u0301 " }, fn);
    expect(fn).toHaveBeenCalledOnce();
    expect(fn).toHaveBeenCalledWith(expect.objectContaining({ job: names[0], occurrence: "run \u00E9" }));
    for (const name of names) {
      expect(await cron.history(name)).toHaveLength(4);
      expect(await cron.look(name, "run e\u0301")).toMatchObject({ state: "succeeded" });
    }
  });
});
