import { HoldfastError } from "@holdfast/sdk";
import { describe, expect, it } from "vitest";
import { watchListeners } from "../watch-abort-listeners.ts";
import {
  type ContractClients,
  contractClients,
  createScript,
  namesContract,
  type StoreContract,
} from "./client-fixtures.ts";
import { multipleLocksContract, readWriteContract, semaphoreContract } from "./lock-kinds.ts";
import { mutexContract } from "./mutex.ts";
import { duplicateRequestsContract, repliesContract } from "./retries-and-replies.ts";
import {
  checkExpiredHolder,
  checkKeyExpiry,
  checkOnSendOrder,
  checkStaleHolder,
  checkWrongOwner,
} from "./safety-checks.ts";
import { notificationsContract, waitingContract } from "./waiters-and-notifications.ts";

export type { StoreContract } from "./client-fixtures.ts";

export function locksContract(clients: ContractClients): void {
  describe("mutexes", () => {
    mutexContract(clients);
    ownershipContract(clients, "mutex");
    it("P1 an expired holder can't extend or release its successor's lease", () =>
      checkExpiredHolder(clients));
  });
  describe("waiting", () => waitingContract(clients));
  describe("read/write locks", () => {
    readWriteContract(clients);
    ownershipContract(clients, "writer");
  });
  describe("semaphores", () => {
    semaphoreContract(clients);
    ownershipContract(clients, "permit");
  });
  describe("multiple locks", () => {
    multipleLocksContract(clients);
    ownershipContract(clients, "set of names");
  });
  describe("duplicated requests", () => duplicateRequestsContract(clients));
}

export function ownershipContract(clients: ContractClients, kind: string): void {
  it("P1 a lease can't be extended or released with the wrong owner token", () =>
    checkWrongOwner(clients, kind));
  it("P1 a force-released holder can't extend or release its successor's lease", () =>
    checkStaleHolder(clients, kind));
}

/**
 * Registers Vitest tests for a custom store. They cover `run` replies and errors, `subscribe` if the store has it, and
 * every kind of lock. Call it at the top level of a test file. The tests take a few seconds against a nearby server and
 * use unique names, so the server can be shared.
 *
 * @param contract the store to test.
 * @example
 * ```ts
 * storeContract({ name: "myStore", makeStore: () => myStore(process.env.REDIS_URL) });
 * ```
 */
export function storeContract(contract: StoreContract): void {
  scaledStoreContract(contract, 1);
}

/**
 * Lets `npm run verify` use longer leases for a distant database. The public contract can't, because its tests have to
 * fit in Vitest's default 5-second timeout.
 */
export function scaledStoreContract(contract: StoreContract, timeScale: number): void {
  describe(`store contract: ${contract.name}`, () => {
    const clients = contractClients(contract, timeScale);
    if (contract.runsLua ?? true) {
      describe("arguments and replies", () => repliesContract(clients));
      describe("scripts", () => {
        scriptRunContract(clients);
        it("P9 keys expire after their TTL, and a lock's keys have one", () => checkKeyExpiry(clients));
      });
      describe("wake-ups", () => notificationsContract(clients));
    }
    locksContract(clients);
    describe("names and inspection", () => namesContract(clients));
    // This test blocks the thread, which would delay concurrent tests that use short leases.
    it("P1 doesn't call onSend after sending a request", { concurrent: false }, () =>
      checkOnSendOrder(clients),
    );
  });
}

function scriptRunContract({ store, name }: ContractClients): void {
  /** A script that no server has cached. */
  const createUncachedScript = (luaSource: string) => createScript(`${luaSource} -- ${crypto.randomUUID()}`);

  it("runs a script whether or not the server has it cached", async () => {
    const script = await createUncachedScript("return ARGV[1]");
    const firstStore = await store();
    expect(await firstStore.run(script, [name()], ["a"])).toBe("a");
    expect(await firstStore.run(script, [name()], ["b"])).toBe("b");
    expect(await (await store()).run(script, [name()], ["c"])).toBe("c");
  });

  it("returns the right reply to each concurrent call, even before the script is cached", async () => {
    const { run } = await store();
    const script = await createUncachedScript("return { KEYS[1], ARGV[1] }");
    const key = name();
    const values = Array.from({ length: 100 }, (_, i) => `answer-${i}`);
    const replies = await Promise.all(values.map((text) => run(script, [key], [text])));
    expect(replies).toEqual(values.map((text) => [key, text]));
  });

  it("runs a script atomically when several clients call it concurrently", async () => {
    const key = name();
    // Each call counts once, because a store may resend a request whose reply is slow.
    const incrementScript = await createUncachedScript(
      `local earlier = redis.call('HGET', KEYS[1], ARGV[1])
      if earlier then return tonumber(earlier) end
      local n = tonumber(redis.call('HGET', KEYS[1], 'count') or '0') + 1
      redis.call('HSET', KEYS[1], 'count', n, ARGV[1], n)
      redis.call('PEXPIRE', KEYS[1], 60000)
      return n`,
    );
    const stores = await Promise.all([store(), store(), store()]);
    const counterValues = await Promise.all(
      stores.flatMap(({ run }) =>
        Array.from({ length: 20 }, () => run(incrementScript, [key], [crypto.randomUUID()])),
      ),
    );
    expect(new Set(counterValues).size).toBe(60);
    expect(Math.max(...(counterValues as number[]))).toBe(60);
  });

  it("rejects with code 'kind-mismatch' for a key of the wrong type and 'refused' for other script errors", async () => {
    const { run } = await store();
    const key = name();
    await run(
      await createUncachedScript(
        "redis.call('SADD', KEYS[1], 'a') return redis.call('PEXPIRE', KEYS[1], 60000)",
      ),
      [key],
      [],
    );
    await expect(
      run(await createUncachedScript("return redis.call('GET', KEYS[1])"), [key], []),
    ).rejects.toMatchObject({
      code: "kind-mismatch",
    });
    await expect(
      run(await createUncachedScript("return redis.call('NOSUCHCOMMAND')"), [key], []),
    ).rejects.toMatchObject({
      code: "refused",
    });
    await expect(run(await createUncachedScript("this is not Lua"), [key], [])).rejects.toMatchObject({
      code: "refused",
    });
  });

  it("P10 errors don't reveal keys, arguments, or script source", async () => {
    const { run } = await store();
    for (const luaSource of [
      "error(ARGV[1])",
      "return redis.call('GET', KEYS[1], ARGV[1])",
      "return redis.error_reply(ARGV[1])",
    ]) {
      const script = await createUncachedScript(`local secretOfTheSource = 1 ${luaSource}`);
      const error = await run(script, [`${name()}-secretKey`], ["SecretArgument"]).catch(
        (error: unknown) => error,
      );
      expect(error).toBeInstanceOf(HoldfastError);
      const errorText = `${(error as Error).stack} ${JSON.stringify(error, Object.getOwnPropertyNames(error))} ${String((error as Error).cause)}`;
      for (const secret of ["secretKey", "SecretArgument", "secretOfTheSource"])
        expect(errorText).not.toContain(secret);
    }
  });

  it("rejects with the abort reason and doesn't run the script if the signal is already aborted", async () => {
    const { run } = await store();
    const key = name();
    const reason = { any: "reason" };
    const setScript = await createUncachedScript("return redis.call('SET', KEYS[1], '1', 'PX', 60000)");
    await expect(run(setScript, [key], [], { signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
    expect(await run(await createUncachedScript("return redis.call('GET', KEYS[1])"), [key], [])).toBeNull();
  });

  it("rejects with the abort reason if the signal aborts during the call", async () => {
    const { run } = await store();
    const script = await createUncachedScript("return 1");
    await run(script, [name()], []);
    for (const reason of [1, ["granted"], new Error("enough"), new HoldfastError("lost", "another lease")]) {
      const controller = new AbortController();
      const pendingReply = run(script, [name()], [], { signal: controller.signal });
      controller.abort(reason);
      await expect(pendingReply).rejects.toBe(reason);
    }
  });

  it("calls onSend and leaves no listeners on the abort signal", async () => {
    const { run } = await store();
    const script = await createUncachedScript("return 1");
    const { signal } = new AbortController();
    const listeners = watchListeners(signal);
    let sendCount = 0;
    const options = { signal, onSend: () => sendCount++, budgetMs: 10_000, attemptMs: 5000 };
    expect(await run(script, [name()], [], options)).toBe(1);
    expect(sendCount).toBeGreaterThan(0);
    expect(listeners.size).toBe(0);
  });
}
