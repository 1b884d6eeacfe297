import { expect, it } from "vitest";
import {
  type Target,
  UNQUEUED_TERMS,
} from "../../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { lockCommands } from "../../../../packages/sdk/core/commands/lock-scripts.ts";
import type { Reply, Store } from "../../../../packages/sdk/core/index.ts";
import {
  type ComparedStore,
  NAMESPACE,
  type RedisStorePair,
  startStorePair,
} from "./memory-and-redis-stores.ts";

const CLAIM_MS = 2000;
const GRANTED = { status: "granted", remainingMs: 60_000 };
const FIRST_IN_QUEUE = { status: "queued", place: 1 };
const freshSides = await startStorePair();

const claim = (attempt: string) => ({ attempt, owner: attempt });

function ask(sides: RedisStorePair, store: Store, attempt: string, weight: number) {
  const target: Target = { name: "pool", kind: "semaphore", capacity: 2, weight, mode: "shared" };
  const terms = { ...UNQUEUED_TERMS, ttlMs: 60_000, claimMs: CLAIM_MS, channel: attempt, nonce: attempt };
  sides.now++;
  return lockCommands(store, NAMESPACE, undefined).acquire(target, claim(attempt), terms, "wait", 0, {});
}

/** Leaves one of two permits free, "unheard" skipped, and "heavy" waiting for both. */
async function skipWaiter(sides: RedisStorePair, { store, listen }: ComparedStore): Promise<void> {
  for (const attempt of ["stays", "leaves", "dead", "unheard"]) await ask(sides, store, attempt, 1);
  await listen("heavy", true);
  await ask(sides, store, "heavy", 2);
  await lockCommands(store, NAMESPACE, undefined).release([{ name: "pool", fence: 0 }], claim("leaves"), {});
  // The dead waiter's reservation expires, and the next waiter also appears dead.
  sides.now += CLAIM_MS;
  expect(await ask(sides, store, "heavy", 2)).toMatchObject(FIRST_IN_QUEUE);
}

/** A store whose scripts fail after running `commands` Redis commands. */
function stoppingAfter({ call }: RedisStorePair, commands: number): Store {
  const prelude = `
    local real, left = redis, ${commands}
    local function counted(send)
      return function(...)
        if left == 0 then error('STOPPED') end
        left = left - 1
        return send(...)
      end
    end
    local redis = { call = counted(real.call), pcall = counted(real.pcall) }
  `;
  return {
    async run({ source }, keys, args) {
      const reply = call("EVAL", prelude + source, String(keys.length), ...keys, ...args);
      if (reply instanceof Error) throw reply;
      return reply as Reply;
    },
  };
}

it.each(["memory", "server"] as const)(
  "a waiter that was skipped as dead gets a free permit when it returns to the front of the queue [%s]",
  async (side) => {
    const sides = freshSides();
    const { store } = sides[side];
    await skipWaiter(sides, sides[side]);
    expect(await ask(sides, store, "unheard", 1)).toMatchObject(GRANTED);
    expect(await ask(sides, store, "heavy", 2)).toMatchObject(FIRST_IN_QUEUE);
  },
);

it("P13 a skipped waiter that returns gets a free permit even if its script is interrupted and retried", async () => {
  let commands = 0;
  for (let wasStopped = true; wasStopped; commands++) {
    const sides = freshSides();
    const { store } = sides.server;
    await skipWaiter(sides, sides.server);
    wasStopped = await ask(sides, stoppingAfter(sides, commands), "unheard", 1).then(
      () => false,
      (error: Error) => `${error.message} ${error.cause}`.includes("STOPPED") || Promise.reject(error),
    );
    expect(await ask(sides, store, "unheard", 1), `after ${commands} commands`).toMatchObject(GRANTED);
    expect(await ask(sides, store, "heavy", 2), `after ${commands} commands`).toMatchObject(FIRST_IN_QUEUE);
    for (const key of sides.call("KEYS", "*") as string[]) expect(sides.call("PTTL", key)).toBeGreaterThan(0);
  }
  expect(commands).toBeGreaterThan(10);
});
