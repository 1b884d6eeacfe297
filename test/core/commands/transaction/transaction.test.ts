import { describe, expect, it, vi } from "vitest";
import { createClient } from "../../../../packages/sdk/client/index.ts";
import { commandRules } from "../../../../packages/sdk/core/commands/allowed-transaction-commands.ts";
import { parseBatch } from "../../../../packages/sdk/core/commands/transaction-batch.ts";
import {
  CommandFailedError,
  createLocks,
  type Locks,
  quorumStore,
  restStore,
} from "../../../../packages/sdk/core/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine, TOKEN } from "../../../support/fixture.ts";

/** Each account is a hash, protected by a lock of the same name. */
function transfer(locks: Locks, from: string, to: string, amount: number) {
  return locks.transaction([from, to], [["HGET", from, "funds"]], ([funds]) => {
    if (Number(funds) < amount) return;
    return [
      ["HINCRBY", from, "funds", -amount],
      ["HINCRBY", to, "funds", amount],
    ];
  });
}

onEveryEngine("transaction", (fixture) => {
  const redis = (...args: (string | number)[]) => fixture.gateway.command(...args);
  const holders = async (name: string) => (await fixture.client().locks.inspect(name)).holders;

  async function account(funds: number): Promise<string> {
    const name = fixture.name();
    await redis("HSET", name, "funds", funds);
    return name;
  }

  describe("reads and writes", () => {
    it("takes two round trips for multiple locks, and returns the read and write replies", async () => {
      const { locks, network } = fixture.client();
      const [ada, bob] = [await account(50), await account(0)];
      await transfer(locks, ada, bob, 10);
      network.clear();
      const result = await transfer(locks, ada, bob, 10);
      expect(result).toEqual({ written: true, readReplies: ["40"], writeReplies: [30, 20] });
      expect(network.requests).toHaveLength(2);
      expect([await holders(ada), await holders(bob)]).toEqual([[], []]);
    });

    it("takes two round trips for one lock, and returns null, string, integer, and array replies", async () => {
      const { locks, network } = fixture.client();
      const [key, missing] = [fixture.name(), fixture.name()];
      await locks.transaction(key, [], () => [["hset", key, "é", "😀", "n", 1.5]]);
      network.clear();
      const reads = [
        ["GET", missing],
        ["HMGET", key, "none", "é", "n"],
        ["TYPE", key],
        ["SMEMBERS", missing],
        ["EXISTS", key, missing],
        ["HGET", key, "none"],
      ];
      const result = await locks.transaction(key, reads, () => [
        ["SET", missing, "muted"],
        ["GET", missing],
      ]);
      expect(result.readReplies).toEqual([null, [null, "😀", "1.5"], "hash", [], 1, null]);
      expect(result.writeReplies).toEqual(["OK", "muted"]);
      expect(network.requests).toHaveLength(2);
    });

    it("writes nothing and releases the locks if the callback returns nothing or throws", async () => {
      const { locks } = fixture.client();
      const [ada, bob] = [await account(5), await account(0)];
      expect(await transfer(locks, ada, bob, 10)).toEqual({
        written: false,
        readReplies: ["5"],
        writeReplies: [],
      });
      const failure = new Error("no funds");
      await expect(locks.transaction([ada, bob], [], () => Promise.reject(failure))).rejects.toBe(failure);
      expect([await holders(ada), await holders(bob)]).toEqual([[], []]);
    });

    it.each([0, 1, 2])("reads the value written while it waited for the lock at index %i", async (busy) => {
      const names = [fixture.name(), fixture.name(), fixture.name()].sort();
      const [name, key] = [names[busy] as string, fixture.name()];
      const { locks } = fixture.client();
      const lease = await locks.acquire(name);
      const waiting = fixture.client().locks.transaction(names, [["GET", key]], () => [["APPEND", key, "b"]]);
      await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(1));
      await redis("SET", key, "a");
      await lease.release();
      expect([(await waiting).readReplies, await redis("GET", key)]).toEqual([["a"], "ab"]);
    });

    it("P1 transfers in all directions neither deadlock nor overdraw an account", async () => {
      const accounts = [await account(10), await account(10), await account(10)];
      const pairs = accounts.flatMap((from) => accounts.filter((to) => to !== from).map((to) => [from, to]));
      const results = await Promise.all(
        [...pairs, ...pairs].map(([from = "", to = ""]) => transfer(fixture.client().locks, from, to, 10)),
      );
      const balances = results.flatMap(({ writeReplies = [] }) => writeReplies.map(Number));
      expect(Math.min(...balances)).toBe(0);
      const funds = await Promise.all(
        accounts.map(async (name) => Number(await redis("HGET", name, "funds"))),
      );
      expect(funds.reduce((sum, one) => sum + one)).toBe(30);
    });

    it("doesn't mistake data keys for a lock's internal keys when their names look similar", async () => {
      const key = fixture.name();
      const reads = [["MGET", key, "b", "c", "d", `${key}:gone`]];
      await fixture.client().locks.transaction([fixture.name(), fixture.name()], reads, () => reads);
      expect(await redis("EXISTS", key)).toBe(0);
    });
  });

  describe("when a command fails", () => {
    it("a failed read rejects with command-failed, skips the callback, and releases the lock", async () => {
      const [ada, fn] = [await account(1), vi.fn()];
      const failed = fixture.client().locks.transaction(
        ada,
        [
          ["TTL", ada],
          ["GET", ada],
        ],
        fn,
      );
      await expect(failed).rejects.toMatchObject({
        code: "command-failed",
        appliedWrites: 0,
        message: expect.stringMatching(
          /read 2 of the transaction \(GET\) failed: WRONGTYPE.* Nothing was written/,
        ),
      });
      expect([fn.mock.calls, await holders(ada)]).toEqual([[], []]);
    });

    it("a failed write's error omits the key and argument that Redis quotes", async () => {
      const [{ locks }, key] = [fixture.client(), fixture.name()];
      const failed = locks.transaction(key, [], () => [["XCLAIM", key, "s3cret", "ada", 0, "1-1"]]);
      await expect(failed).rejects.toThrow("No such key … or consumer group …");
    });

    it("a failed write keeps earlier writes, skips later ones, and releases the locks", async () => {
      const [ada, bob] = [await account(50), await account(0)];
      const error = await fixture
        .client()
        .locks.transaction([ada, bob], [], () => [
          ["HINCRBY", ada, "funds", -10],
          ["INCRBY", bob, 10],
          ["DEL", ada],
        ])
        .catch((thrown) => thrown);
      expect(error).toBeInstanceOf(CommandFailedError);
      expect(error).toMatchObject({
        appliedWrites: 1,
        message: expect.stringMatching(/write 2 .*INCRBY.*WRONGTYPE/),
      });
      expect([await redis("HGET", ada, "funds"), await holders(ada), await holders(bob)]).toEqual([
        "40",
        [],
        [],
      ]);
    });
  });

  describe("P12 argument validation", () => {
    const MISTAKES: [string, unknown, string][] = [
      ["a command that isn't wrapped in an array", ["GET", "a"], "each an array"],
      ["a command and its arguments in one string", [["GET a"]], "each argument as a separate element"],
      ["a command without declared keys", [["flushall"]], "FLUSHALL, which isn't supported"],
      ["too few arguments", [["SMISMEMBER", "a"]], "has 1 arguments, but needs 2 or more"],
      ["too many arguments", [["GET", "a", "b"]], "has 2 arguments, but needs 1."],
      ["more arguments than Lua can pass", [["MGET", ...Array(1000).fill("a")]], "more than 999"],
      ["too many commands", Array(1001).fill(["GET", "a"]), "at most 1000"],
      ["too many arguments in total", Array(21).fill(["MGET", ...Array(999).fill("a")]), "at most 20000"],
      ["undefined", [["HGET", "a", undefined]], "of type undefined"],
      ["NaN", [["LINDEX", "a", Number.NaN]], "is NaN"],
      ["a lone surrogate", [["GET", "\ud800"]], "lone surrogate"],
      ["a key that belongs to Holdfast", [["GET", "holdfast:{a}"]], "belong to Holdfast"],
    ];
    const refusal = (text: string) => ({ code: "invalid-argument", message: expect.stringContaining(text) });

    it.each([...MISTAKES, ["a write", [["INCR", "a"]], "a write command"]])(
      "rejects invalid reads before sending a request: %s",
      async (_, reads, text) => {
        const { locks, network } = fixture.client();
        await expect(locks.transaction("a", reads as never, () => {})).rejects.toMatchObject(refusal(text));
        expect(network.requests).toEqual([]);
      },
    );

    it.each([
      ...MISTAKES,
      ["a field without a value", [["HSET", "a", "b", 1, "c"]], "last pair"],
      ["a fractional increment", [["HINCRBY", "a", "funds", -19.99]], "argument 3 of write 2"],
      ["a fractional decrement as a string", [["DECRBY", "a", "0.5"]], "must be a 64-bit integer"],
      ["a fraction of a second", [["EXPIRE", "a", 1.5]], "must be a 64-bit integer"],
      ["a TTL of 0", [["SET", "a", "b", "EX", 0]], "must be an integer, 1 or greater"],
      ["mutually exclusive options", [["SET", "a", "b", "nx", "XX"]], "cannot have both NX and XX"],
      ["a TTL without EX or PX", [["SET", "a", "b", 60]], "is not a valid option"],
      [
        "a fractional TTL in a SET whose key and value look like options",
        [["SET", "ex", "px", "NX", "ex", 1.5]],
        "argument 5 of write 2",
      ],
    ])("rejects invalid writes before running any of them: %s", async (_, writes, text) => {
      const key = fixture.name();
      const fn = () => [["SET", key, 1], ...(writes as never[])];
      await expect(fixture.client().locks.transaction(key, [], fn)).rejects.toMatchObject(refusal(text));
      expect([await redis("GET", key), await holders(key)]).toEqual([null, []]);
    });

    it.each([
      [[[], [], () => {}], "1 to 50 names"],
      [["a", () => {}], "third argument"],
      [["a", [], () => {}, { attemptId: "a".repeat(20) }], 'cannot use "attemptId"'],
      [[["a", "b"], [], () => {}, { steal: true }], "multiple locks"],
    ])("rejects with invalid-argument for the arguments %j", async (args, text) => {
      const call = fixture.client().locks.transaction(...(args as Parameters<Locks["transaction"]>));
      await expect(call).rejects.toMatchObject(refusal(text));
    });

    it("rejects on a quorum, the lock service, or the memory store, without sending a request", async () => {
      const fetch = vi.fn();
      const nodes = [1, 2, 3].map((n) => restStore({ url: `http://127.0.0.1:${n}`, token: TOKEN, fetch }));
      for (const locks of [
        createLocks({ store: quorumStore(nodes) }),
        createLocks({ store: memoryStore() }),
        createClient({ url: "http://127.0.0.1:1", token: TOKEN, fetch }),
      ])
        await expect(locks.transaction("a", [], () => {})).rejects.toMatchObject(
          refusal("a single Redis database"),
        );
      expect(fetch).not.toHaveBeenCalled();
    });
  });

  it("the command table matches the server on each command's arity, keys, and write flag", async () => {
    let compared = 0;
    for (const [name, { arity, isKey, isRead }] of commandRules()) {
      const [info] = (await redis("COMMAND", "INFO", name)) as [[string, number, string[]] | null];
      if (!info || name === "PUBLISH" || name === "TIME") continue;
      const [, ownArity, flags] = info;
      expect([name, Math.abs(arity), isRead]).toEqual([name, Math.abs(ownArity), !flags.includes("write")]);
      // Use numeric arguments because some commands take a key count.
      const length = ownArity > 0 ? ownArity : Math.max(-ownArity, 7);
      const words = Array.from({ length }, (_, at) => (at === 0 ? name : String(at + 1)));
      const keys = ((await redis("COMMAND", "GETKEYS", ...words)) as string[]).sort();
      expect([name, ...words.filter((_, at) => isKey(at, words))]).toEqual([name, ...keys]);
      compared++;
    }
    expect(compared).toBeGreaterThan(120);
  });

  // The test servers lack the JSON commands, and some lack the others.
  it.each([
    ["HSETEX k1 EX 5 FIELDS 1 a b", "write"],
    ["HGETDEL k1 FIELDS 1 a", "write"],
    ["MSETEX 2 k1 a k2 b EX 5", "write"],
    ["JSON.MSET k1 $ 1 k2 $ 2", "write"],
    ["JSON.MGET k1 k2 $", "read"],
  ] as const)("finds the keys in %s and accepts it as a %s", (command, kind) => {
    const words = command.split(" ");
    expect(parseBatch(kind, [words]).keys).toEqual(command.match(/k\d/g));
    if (kind === "write") expect(() => parseBatch("read", [words])).toThrow("a write command");
  });
});
