import { expect, it } from "vitest";
import type { LockCommands } from "./commands/lock-commands.ts";
import { createLocks, createLocksOver } from "./create-locks.ts";

it("lock calls reject with the store's own error, whether the store throws or rejects", async () => {
  const error = new Error("of the store");
  const throws = () => {
    throw error;
  };
  for (const run of [throws, () => Promise.reject(error)]) {
    const locks = createLocks({ store: { run } });
    await expect(locks.acquire("a")).rejects.toBe(error);
    await expect(locks.inspect("a")).rejects.toBe(error);
  }
});

it("createLocksOver throws if subscribe or revocable isn't a function", () => {
  for (const part of ["subscribe", "revocable"])
    expect(() => createLocksOver({ commands: {} as LockCommands, [part]: "x" })).toThrow(
      `${part} must be a function`,
    );
});
