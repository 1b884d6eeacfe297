import type { Lease, Reply, Store } from "@holdfast/sdk";
import { expect, it } from "vitest";
import {
  type AcquireFunction,
  acquireByKind,
  type ContractClients,
  createScript,
} from "./client-fixtures.ts";

function withDuplicateRequests(store: Store): Store {
  return {
    ...store,
    run: async (...args) => {
      await store.run(...args);
      return store.run(...args);
    },
  };
}

export function duplicateRequestsContract({ enqueue, locks, name, store }: ContractClients): void {
  it.each(Object.keys(acquireByKind))(
    "P3 acquiring, extending, and releasing a %s take effect once even if every request is sent twice",
    async (kind) => {
      const acquire = acquireByKind[kind] as AcquireFunction;
      const [client, observer] = [
        await locks({ store: withDuplicateRequests(await store()) }),
        await locks(),
      ];
      const lockName = name();
      const freeLockState = { held: false, used: 0, waiting: 0 };
      const firstLease = await acquire(client, lockName);
      expect((await observer.inspect(lockName)).holders).toHaveLength(1);
      expect(await firstLease.extend(20_000)).toBeGreaterThan(15_000);
      expect(await firstLease.release()).toBe("released");
      expect(await observer.inspect(lockName)).toMatchObject(freeLockState);

      // To make a reader wait, hold a write lock, because readers don't block each other.
      const blockingLease = await (acquireByKind[kind === "reader" ? "writer" : kind] as AcquireFunction)(
        await locks(),
        lockName,
      );
      const [pendingAcquire] = await enqueue(lockName, () => acquire(client, lockName));
      await blockingLease.release();
      const lease = (await pendingAcquire) as Lease;
      expect(blockingLease.fence).toBeGreaterThan(firstLease.fence);
      expect(lease.fence).toBeGreaterThan(blockingLease.fence);
      expect(await lease.release()).toBe("released");
      expect(await observer.inspect(lockName)).toMatchObject(freeLockState);
    },
  );
}

/** Strings that a client library or proxy might alter. */
const TRICKY_STRINGS = [
  "",
  " ",
  "OK",
  "null",
  "true",
  "1",
  "007",
  "1.0",
  "1e21",
  "12345678901234567890",
  "[1,2]",
  '{"a":"1"}',
  '"quoted"',
  "T0s=",
  "a,b",
  "line\nbreak\r\n",
  "\u0000\u0001",
  "%20+%",
  "ключ 🔑",
  "x".repeat(100_000),
];

export function repliesContract({ store, name }: ContractClients): void {
  it("passes keys and arguments to a script and back unchanged", async () => {
    const { run } = await store();
    const hashTag = `{${name()}}`;
    const keys = TRICKY_STRINGS.map((text) => `${hashTag}-${text.slice(0, 20)}`);
    const byteLengths = TRICKY_STRINGS.map((text) => new TextEncoder().encode(text).length);
    const echoScript = await createScript(
      "local sizes = {} for i, text in ipairs(ARGV) do sizes[i] = #text end return { KEYS, ARGV, sizes }",
    );
    expect(await run(echoScript, keys, TRICKY_STRINGS)).toEqual([keys, TRICKY_STRINGS, byteLengths]);
  });

  it.each([
    ["return 0", 0],
    ["return -1", -1],
    // Stay below the last 48 integers before 2^53, because some clients misparse them. Microsecond timestamps won't
    // reach those values until the year 2255.
    ["return 9007199254740900", 9007199254740900],
    ["return nil", null],
    ["return false", null],
    ["return 'text'", "text"],
    ["return {}", []],
    ["return { 1, 'two', { 3, {} }, false }", [1, "two", [3, []], null]],
    ["return { 'OK' }", ["OK"]],
    ["return redis.status_reply('PONG')", "PONG"],
    ["return redis.status_reply('OK')", "OK"],
  ] satisfies [string, Reply][])("the script `%s` produces the reply %j", async (luaSource, reply) => {
    expect(await (await store()).run(await createScript(luaSource), [name()], [])).toEqual(reply);
  });

  it("passes 500 keys and 1,000 arguments in order, and also accepts no arguments", async () => {
    const { run } = await store();
    const hashTag = `{${name()}}`;
    const keys = Array.from({ length: 500 }, (_, i) => `${hashTag}-${i}`);
    const args = Array.from({ length: 1000 }, (_, i) => String(i));
    const script = await createScript("return { #KEYS, KEYS[500], #ARGV, ARGV[1], ARGV[1000] }");
    expect(await run(script, keys, args)).toEqual([500, keys[499], 1000, "0", "999"]);
    expect(await run(await createScript("return { #KEYS, #ARGV }"), [name()], [])).toEqual([1, 0]);
  });
}
