import { expect, it } from "vitest";
import { lockCommands } from "../../../packages/sdk/core/commands/lock-scripts.ts";
import { type Target, UNQUEUED } from "../../../packages/sdk/core/commands/target.ts";
import { NAMESPACE, startSides } from "./sides.ts";

const CLAIM_MS = 2000;
const freshSides = await startSides();

it.each(["memory", "server"] as const)(
  "a skipped waiter that returns to the front gets a semaphore that has room for it [%s]",
  async (side) => {
    const sides = freshSides();
    const commands = lockCommands(sides[side].store, NAMESPACE, undefined);
    const claim = (attempt: string) => ({ attempt, owner: attempt });
    function ask(attempt: string, weight: number) {
      const target: Target = { name: "pool", kind: "semaphore", capacity: 2, weight, mode: "shared" };
      const terms = { ...UNQUEUED, ttlMs: 60_000, claimMs: CLAIM_MS, channel: attempt, nonce: attempt };
      sides.now++;
      return commands.acquire(target, claim(attempt), terms, "wait", 0, {});
    }

    await ask("stays", 1);
    await ask("leaves", 1);
    await ask("dead", 1);
    await ask("unheard", 1);
    await sides[side].listen("heavy", true);
    await ask("heavy", 2);
    await commands.release([{ name: "pool", fence: 0 }], claim("leaves"), {});
    // The reservation of the dead waiter expires, and the one behind it seems dead, too.
    sides.now += CLAIM_MS;
    expect(await ask("heavy", 2)).toMatchObject({ status: "queued", place: 1 });

    expect(await ask("unheard", 1)).toMatchObject({ status: "granted", remainingMs: 60_000 });
    expect(await ask("heavy", 2)).toMatchObject({ status: "queued", place: 1 });
  },
);
