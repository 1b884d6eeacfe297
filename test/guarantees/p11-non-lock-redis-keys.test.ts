import { expect, it } from "vitest";
import type { HoldfastError } from "../../packages/sdk/core/index.ts";
import { namedLockCalls } from "../properties/client-call-fixtures.ts";
import { type Fixture, onEveryEngine } from "../support/fixture.ts";
import { keysOf } from "../support/match-requests-by-lock.ts";

/** Data that another application may have stored under the same key. */
const foreign: Record<string, (key: string) => string[]> = {
  "a plain string": (key) => ["SET", key, "a cached page"],
  "an empty string": (key) => ["SET", key, ""],
  "a number": (key) => ["SET", key, "42"],
  JSON: (key) => ["SET", key, '{"kind":"mutex"}'],
  "a string that resembles a lock record": (key) => ["SET", key, "mutex 1 2 3 4"],
  "a record of another kind": (key) => ["SET", key, "semaphore 1 0 0 - - - "],
  "a hash": (key) => ["HSET", key, "field", "value"],
  "a hash with Holdfast's field names": (key) => ["HSET", key, "kind", "cache", "owner", "me"],
  "a hash with the fields of a latch": (key) => ["HSET", key, "count", "1", "left", "1"],
  "a list": (key) => ["RPUSH", key, "a", "b"],
  "a set": (key) => ["SADD", key, "a", "b"],
  "a sorted set": (key) => ["ZADD", key, "1", "a"],
  "a stream": (key) => ["XADD", key, "1-1", "a", "b"],
};

/** Returns the key that a released lock leaves behind, which another application could also use. */
async function keyOfFreeName(f: Fixture, name: string): Promise<string> {
  const { locks, network } = f.client();
  await (await locks.acquire(name)).release();
  const keys = [...new Set(network.requests.flatMap(keysOf))];
  const present = await Promise.all(keys.map((key) => f.gateway.command("EXISTS", key)));
  const [key] = keys.filter((_, i) => present[i] === 1);
  if (key === undefined) throw new Error("the name left no key");
  await f.gateway.command("DEL", ...keys);
  return key;
}

onEveryEngine("P11 a lock whose Redis key holds other data", (f) => {
  for (const [what, put] of Object.entries(foreign))
    it(`rejects every method with kind-mismatch and leaves the key unchanged if it holds ${what}`, async () => {
      const name = f.name();
      const key = await keyOfFreeName(f, name);
      await f.gateway.command(...put(key));
      const before = await f.gateway.command("DUMP", key);

      for (const [verb, call] of Object.entries(namedLockCalls)) {
        const error = (await call(f.client().locks, name).catch((error) => error)) as HoldfastError;
        expect.soft(error.code, verb).toBe("kind-mismatch");
        expect
          .soft(error.message, verb)
          .toMatch(
            /(in use (by something that is not a lock|as a \w+ of capacity 1)|holds another data type); choose another name or namespace/,
          );
      }

      expect(await f.gateway.command("DUMP", key)).toEqual(before);
      expect(await f.gateway.command("PTTL", key)).toBe(-1);
    });

  for (const [what, put] of Object.entries(foreign))
    it(`fails extend() and release() and keeps the key if a held lock is overwritten with ${what}`, async () => {
      const name = f.name();
      const key = await keyOfFreeName(f, name);
      const lease = await f.client().locks.acquire(name);
      await f.gateway.command("DEL", key);
      await f.gateway.command(...put(key));

      const error = (await lease.extend().catch((error) => error)) as HoldfastError;
      expect(["lost", "kind-mismatch"]).toContain(error.code);
      const outcome = await lease.release().catch((error: HoldfastError) => error.code);
      expect(["lost", "kind-mismatch"]).toContain(outcome);
      expect(await f.gateway.command("EXISTS", key)).toBe(1);
      expect(await f.gateway.command("PTTL", key)).toBe(-1);
    });
});
