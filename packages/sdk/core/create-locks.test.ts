import { expect, it } from "vitest";
import type { LockCommands } from "./commands/lock-commands.ts";
import { createLocks, createLocksOver } from "./create-locks.ts";

it("a store that throws is treated like one that rejects: its error is the caller's", async () => {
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

it("a part of a connection that is not a function is refused", () => {
  for (const part of ["subscribe", "revocable"])
    expect(() => createLocksOver({ commands: {} as LockCommands, [part]: "x" })).toThrow(
      `${part} must be a function`,
    );
});
