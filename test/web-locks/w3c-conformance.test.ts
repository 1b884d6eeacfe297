import { describe, expect, it } from "vitest";
import { createLockManager } from "../../packages/sdk/web-locks/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { hold, isFree, requestLock } from "./request-helpers.ts";

// Tests conformance to w3c.github.io/web-locks. random-calls-match-spec.test.ts covers the algorithms.

const never = () => expect.unreachable("the callback was called");
const aborted = AbortSignal.abort(new Error("aborted before"));

onEveryEngine("the Web Locks specification", (f) => {
  const newManager = (): LockManager => createLockManager(f.client().locks);

  describe("the arguments of request()", () => {
    const request = (...args: unknown[]) =>
      (newManager() as unknown as { request(...args: unknown[]): Promise<unknown> }).request(...args);

    // The name is also invalid, but types are checked first.
    it.each<[string, unknown[], (value: unknown) => unknown[]]>([
      ["callback", [undefined, null, {}, "callback", 1], (callback) => ["-name", callback]],
      ["callback after options", [undefined, null, {}, "callback", 1], (last) => ["-name", never, last]],
      ["name", [Symbol("name")], (name) => [name, never]],
      ["options", [1, "options", true, Symbol("options"), 1n], (options) => ["-name", options, never]],
      ["mode", ["", "Exclusive", "read", null, 0, Symbol("mode")], (mode) => ["-name", { mode }, never]],
      [
        "signal",
        [null, {}, "signal", 1, () => {}, new EventTarget(), new AbortController()],
        (signal) => ["-name", { signal }, never],
      ],
    ])("an invalid %s rejects with a TypeError", async (_, values, argsWith) => {
      for (const value of values) await expect(request(...argsWith(value))).rejects.toBeInstanceOf(TypeError);
    });

    it.each<[string, LockOptions]>([
      ["-", {}],
      ["-name", { signal: aborted }],
      ["name", { steal: true, ifAvailable: true }],
      ["name", { steal: true, mode: "shared" }],
      ["name", { steal: true, signal: aborted }],
      ["name", { ifAvailable: true, signal: aborted }],
    ])("the name %s with the options %o rejects with NotSupportedError", async (name, options) => {
      await expect(request(name, options, never)).rejects.toMatchObject({
        name: "NotSupportedError",
        constructor: DOMException,
      });
    });

    it("a non-string name is converted to a string", async () => {
      for (const name of [12, null, undefined, true, { toString: () => "object" }])
        expect(await request(name, (lock: Lock) => lock.name)).toBe(String(name));
    });

    it.each([
      [undefined, "exclusive"],
      [null, "exclusive"],
      [{ mode: undefined, signal: undefined, steal: undefined }, "exclusive"],
      [{ mode: { toString: (): string => "shared" } }, "shared"],
      [Object.assign(() => {}, { mode: "shared" }), "shared"],
    ])("the options %o result in the mode %s", async (options, mode) => {
      expect(await request(f.name(), options, (lock: Lock) => lock.mode)).toBe(mode);
    });

    it("steal and ifAvailable are coerced to booleans", async () => {
      const name = f.name();
      const answer = request(name, { steal: 0, ifAvailable: "" }, () =>
        request(name, { ifAvailable: "yes" }, (lock: Lock | null) => lock),
      );
      expect(await answer).toBeNull();
    });

    it("arguments are converted in order: the name, each option once alphabetically, then the callback", async () => {
      const read: string[] = [];
      const options = new Proxy({}, { get: (_, member) => void read.push(String(member)) });
      const name = { toString: () => String(read.push("the name")) };
      await expect(request(name, options, "no callback")).rejects.toBeInstanceOf(TypeError);
      expect(read).toEqual(["the name", "ifAvailable", "mode", "signal", "steal"]);
    });

    it("request() rejects with the thrown error if converting an argument to a string throws", async () => {
      const error = new Error("no string");
      const broken = {
        toString() {
          throw error;
        },
      };
      await expect(request(broken, never)).rejects.toBe(error);
      await expect(request("name", { mode: broken }, never)).rejects.toBe(error);
    });
  });

  it("LockManager and Lock have the specified class names, members, and parameter counts", async () => {
    const manager = newManager();
    const { request, query } = manager;
    expect(Object.prototype.toString.call(manager)).toBe("[object LockManager]");
    expect([request.length, query.length]).toEqual([2, 0]);
    await expect(query.call(undefined as never)).rejects.toBeInstanceOf(TypeError);
    await expect(request.call({} as never, "name", {}, never)).rejects.toBeInstanceOf(TypeError);
    const name = f.name();
    await manager.request(name, { mode: "shared" }, function (this: unknown, lock, ...others: unknown[]) {
      expect(lock).toMatchObject({ name, mode: "shared" });
      expect(Object.prototype.toString.call(lock)).toBe("[object Lock]");
      for (const member of ["name", "mode"])
        expect(() => Object.assign(lock as object, { [member]: "exclusive" })).toThrow(TypeError);
      expect([this, others]).toEqual([undefined, []]);
    });
  });

  it("names are compared by UTF-16 code units, and returned unchanged", async () => {
    const namespace = f.name();
    const ours: LockManager = createLockManager(f.client({ namespace }).locks);
    const theirs: LockManager = createLockManager(f.client({ namespace }).locks);
    const names = ["", " ", "\0", "\n", "a", "A", "\u00e9", "e\u0301", "\u{1f512}", "\ufffd", "__proto__"];
    names.push("constructor", "{a}", "a*", "%0000", "a-b", "\u2013a", "x".repeat(512));
    // Halves of surrogate pairs.
    names.push("\ud800", "\udc00", "\udc00\ud800", "a\ud83d");
    const held = [];
    for (const name of names) held.push(await hold(ours, name));
    expect(held.map(({ lock }) => lock.name)).toEqual(names);
    expect((await theirs.query()).held?.map(({ name }) => name).sort()).toEqual(names.toSorted());
    for (const name of names) expect(await isFree(theirs, name)).toBe(false);
    for (const { release } of held) release();
    await Promise.all(held.map(({ done }) => done));
  });

  it.each([false, true])(
    "request() resolves or rejects with its callback's outcome (lock held by another manager: %s)",
    async (busy) => {
      const [manager, name] = [newManager(), f.name()];
      const held = busy && (await hold(newManager(), name));
      const request = (callback: () => unknown) => manager.request(name, { ifAvailable: busy }, callback);
      // biome-ignore lint/suspicious/noThenProperty: this tests a thenable
      const thenable = { then: (done: (value: string) => void) => done("value") };
      for (const callback of [() => "value", async () => "value", () => thenable])
        expect(await request(callback)).toBe("value");
      const error = new Error("from the callback");
      const throws = () => {
        throw error;
      };
      for (const callback of [throws, () => Promise.reject(error)])
        await expect(request(callback)).rejects.toBe(error);
      if (held) held.release();
      if (held) await held.done;
      expect(await isFree(newManager(), name)).toBe(true);
    },
  );

  it("a pending ifAvailable callback that received null doesn't block later requests", async () => {
    const name = f.name();
    const held = await hold(newManager(), name);
    const manager = newManager();
    const { promise, resolve } = Promise.withResolvers<string>();
    const unavailable = manager.request(name, { ifAvailable: true }, () => promise);
    held.release();
    await held.done;
    expect(await manager.request(name, () => "granted")).toBe("granted");
    resolve("at last");
    expect(await unavailable).toBe("at last");
  });

  it("request() rejects with the signal's reason if it's aborted at any time before the lock is granted", async () => {
    const name = f.name();
    const held = await hold(newManager(), name);
    await expect(newManager().request(name, { signal: aborted }, never)).rejects.toBe(aborted.reason);
    for (const reason of [undefined, "a text", null]) {
      const stop = new AbortController();
      const waiting = requestLock(newManager(), name, { signal: stop.signal });
      stop.abort(reason);
      await expect(waiting.done).rejects.toBe(stop.signal.reason);
    }
    const late = requestLock(newManager(), name, { signal: AbortSignal.timeout(20) });
    await expect(late.done).rejects.toMatchObject({ name: "TimeoutError" });
    held.release();
    await held.done;
  });

  it("aborting the signal has no effect once the lock is granted", async () => {
    const name = f.name();
    const stop = new AbortController();
    const held = await hold(newManager(), name, { signal: stop.signal });
    stop.abort();
    expect(await isFree(newManager(), name)).toBe(false);
    held.release("all the same");
    expect(await held.done).toBe("all the same");
  });
});
