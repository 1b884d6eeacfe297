import { expect, it } from "vitest";
import { systemClock } from "../clock.ts";
import type { InspectReply } from "../commands/decode-replies.ts";
import type { LockCommands } from "../commands/lock-commands.ts";
import { HoldfastError } from "../errors.ts";
import { listLockPage } from "./lock-inspection.ts";

const free = { kind: "mutex", fence: 7, serverNow: 1, holders: [], waiters: [] } as Partial<InspectReply>;

it("listLockPage skips deleted locks and keys that aren't locks, but rejects if the store is unavailable", async () => {
  const of = (...names: string[]) => {
    const commands = {
      list: async () => ({ names, cursor: "0" }),
      async inspect(name: string) {
        if (name === "foreign") throw new HoldfastError("kind-mismatch", "no");
        if (name === "broken") throw new HoldfastError("unavailable", "no");
        return name === "gone" ? { ...free, kind: "unused" } : free;
      },
    };
    return listLockPage(commands as Partial<LockCommands> as LockCommands, systemClock);
  };
  expect((await of("gone", "foreign", "a")).locks.map(({ name }) => name)).toEqual(["a"]);
  await expect(of("a", "broken")).rejects.toMatchObject({ code: "unavailable" });
});
