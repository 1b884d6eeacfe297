import { expect, it } from "vitest";
import { mutex, UNQUEUED_TERMS } from "../../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { lockCommands } from "../../../../packages/sdk/core/commands/lock-scripts.ts";
import { NAMESPACE, startStorePair } from "./memory-and-redis-stores.ts";

const CLAIM_MS = 2000;
const freshSides = await startStorePair();

const claim = (attempt: string) => ({ attempt, owner: attempt });

it.each(["memory", "server"] as const)(
  "P7 a caller that joins behind dead waiters after a release is told to poll when the reservation ends [%s]",
  async (side) => {
    const sides = freshSides();
    const { store, listen, received } = sides[side];
    const commands = lockCommands(store, NAMESPACE, undefined);
    const ask = (attempt: string) => {
      const terms = { ...UNQUEUED_TERMS, ttlMs: 60_000, claimMs: CLAIM_MS, channel: attempt, nonce: attempt };
      return commands.acquire(mutex("a"), claim(attempt), terms, "wait", 0, {});
    };
    await ask("holder");
    for (let i = 0; i < 20; i++, sides.now++) await ask(`dead-${i}`);
    await commands.release([{ name: "a", fence: 0 }], claim("holder"), {});

    sides.now += CLAIM_MS / 2;
    await listen("late", true);
    expect(await ask("late")).toMatchObject({ status: "queued", place: 20 });
    expect(await received()).toContainEqual(expect.stringContaining(`first late ${CLAIM_MS / 2} deputy`));
    sides.now += CLAIM_MS / 2;
    expect(await ask("late")).toMatchObject({ status: "granted" });
  },
);
