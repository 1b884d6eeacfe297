import { afterEach, expect, expectTypeOf, it, vi } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createLockManager, type Lock } from "../../packages/sdk/web-locks/index.ts";

const fetch = vi.fn<typeof globalThis.fetch>();
const locks = createLocks({ store: restStore({ url: "http://127.0.0.1:1", token: "none", fetch }) });
afterEach(() => expect(fetch).not.toHaveBeenCalled());

it("createLockManager's type matches the DOM LockManager, and the lock is nullable only with ifAvailable", () => {
  const manager = createLockManager(locks);
  const own: LockManager = manager;
  expect(own).toBe(manager);
  const calls = () => {
    expectTypeOf(manager.request("a", async ({ fence }) => fence)).toEqualTypeOf<Promise<number>>();
    expectTypeOf(manager.request("a", { mode: "shared" }, ({ signal }) => signal)).toEqualTypeOf<
      Promise<AbortSignal>
    >();
    expectTypeOf(manager.request("a", { ifAvailable: true }, (lock) => lock)).toEqualTypeOf<
      Promise<Lock | null>
    >();
    expectTypeOf(manager.query()).toExtend<ReturnType<LockManager["query"]>>();
  };
  expect(calls).toBeTypeOf("function");
});

it("createLockManager throws a TypeError if the locks argument is missing or invalid", () => {
  for (const value of [undefined, null, {}, "locks", { readWrite() {} }])
    expect(() => createLockManager(value as never)).toThrow(TypeError);
});

it.each([
  ["createLockManager options must be an object", [null, 1]],
  ["unknown option", [{ ttl: 1 }, { waitMs: 10 }]],
  ["ttlMs .* 10 to 86400000", [0, 9, 86_400_001, 10.5, "1000", Number.NaN].map((ttlMs) => ({ ttlMs }))],
  ["claimMs .* 100 to 60000", [{ claimMs: 99 }, { claimMs: 60_001 }]],
  ["maxHoldMs .* 10 to 2147483647", [{ maxHoldMs: 9 }, { maxHoldMs: 2_147_483_648 }]],
  ["at least ttlMs", [{ ttlMs: 1000, maxHoldMs: 999 }]],
  ["clientId .* 1 to 128", ["", "x".repeat(129), 1].map((clientId) => ({ clientId }))],
])("createLockManager throws for invalid options with an error matching /%s/", (text, wrong) => {
  for (const options of wrong)
    expect(() => createLockManager(locks, options as never)).toThrow(new RegExp(text));
});

it("createLockManager accepts options at their minimum and maximum values", () => {
  const clientId = "x".repeat(128);
  createLockManager(locks, { ttlMs: 10, claimMs: 100, maxHoldMs: 10 });
  createLockManager(locks, { ttlMs: 86_400_000, claimMs: 60_000, maxHoldMs: 2_147_483_647, clientId });
});

it("request() rejects a name over 512 characters with a RangeError, but checks for reserved names first", async () => {
  const never = () => expect.unreachable();
  const manager = createLockManager(locks);
  await expect(manager.request("x".repeat(513), never)).rejects.toThrow(RangeError);
  await expect(manager.request(`-${"x".repeat(512)}`, never)).rejects.toThrow("are reserved");
});
