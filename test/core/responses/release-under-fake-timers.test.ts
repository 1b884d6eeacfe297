import { expect, it, onTestFinished, vi } from "vitest";
import { createLocks, lockedResponse } from "../../../packages/sdk/core/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

it("lockedResponse releases the lock for an unread 100 KB response under fake timers", async () => {
  const { setImmediate } = globalThis;
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const locks = createLocks({ store: memoryStore() });
  await lockedResponse(locks, "export", () => Response.json("x".repeat(100_000)));
  await new Promise((resolve) => setImmediate(resolve));
  expect((await locks.inspect("export")).held).toBe(false);
});
