import { expect, expectTypeOf, it, vi } from "vitest";
import type {
  Lease,
  Locks,
  RedisCommand,
  Reply,
  TransactionFunction,
} from "../../../../packages/sdk/core/index.ts";
import { onRealEngine } from "../../../support/fixture.ts";

// The type checker verifies the types, and the server verifies the values.

onRealEngine("transaction reply types", (fixture) => {
  it("infers each reply's type from its command", async () => {
    const { locks } = fixture.client();
    const [hash, set, zset, none] = [fixture.name(), fixture.name(), fixture.name(), fixture.name()];
    await locks.transaction([hash, set, zset], [], () => [
      ["HSET", hash, "a", 1],
      ["SADD", set, "a"],
      ["ZADD", zset, 1.5, "a"],
    ]);
    const { readReplies } = await locks.transaction(
      [hash, set, zset],
      [
        ["get", none],
        ["ZCARD", zset],
        ["ZSCORE", zset, "a"],
        ["ZRANK", zset, "a"],
        ["HMGET", hash, "a", "b"],
        ["MGET", ...[none].map(String)],
        ["HGETALL", hash],
        ["SRANDMEMBER", set],
        ["SRANDMEMBER", set, 1],
        ["SSCAN", set, 0],
      ],
      () => {},
    );
    type Text = string | null;
    expectTypeOf(readReplies).toEqualTypeOf<
      [Text, number, Text, number | null, [Text, Text], Text[], string[], Text, string[], [string, string[]]]
    >();
    expect(readReplies).toEqual([
      null,
      1,
      "1.5",
      0,
      ["1", null],
      [null],
      ["a", "1"],
      "a",
      ["a"],
      ["0", ["a"]],
    ]);
  });

  it("infers reply types for reads built with map()", async () => {
    const keys = [fixture.name(), fixture.name()];
    const { locks } = fixture.client();
    const { readReplies } = await locks.transaction(
      keys,
      keys.map((key) => ["GET", key]),
      () => {},
    );
    expectTypeOf(readReplies).toEqualTypeOf<(string | null)[]>();
    expect(readReplies).toEqual([null, null]);
  });

  it("lets a test stub return its own replies without a type error", async () => {
    const stub: Pick<Locks, "transaction"> = {
      async transaction(_locks, reads, fn) {
        const readReplies = reads.map(() => "7");
        return { written: (await fn(readReplies, {} as Lease)) !== undefined, readReplies, writeReplies: [] };
      },
    };
    const result = await stub.transaction("a", [["GET", "a"]], ([value]) => [["SET", "b", value ?? ""]]);
    expectTypeOf(result.readReplies).toEqualTypeOf<[string | null]>();
    expect(result).toMatchObject({ written: true, readReplies: ["7"] });
    vi.spyOn(stub, "transaction").mockResolvedValue({ written: false, readReplies: ["8"], writeReplies: [] });
  });

  it("returns the server's time for a TIME read", async () => {
    const key = fixture.name();
    const { readReplies } = await fixture
      .client()
      .locks.transaction(key, [["TIME"]], ([[seconds]]) => [["SET", key, seconds]]);
    const [[seconds]] = readReplies;
    expect(seconds).toMatch(/^\d{10}$/);
    expect(await fixture.gateway.command("GET", key)).toBe(seconds);
  });

  it("allows casts, and falls back to Reply if the command isn't known at compile time", async () => {
    const { locks } = fixture.client();
    const key = fixture.name();
    const decide: TransactionFunction = ([value]) => [["SET", key, (value as string | null) ?? "a"]];
    await locks.transaction(key, [["GET", key]], decide);
    await locks.transaction(key, [["MGET", key]], (replies) => {
      expect((replies as string[][])[0]).toEqual(["a"]);
      expect(replies[0] as readonly Reply[]).toEqual(["a"]);
    });
    const reads: RedisCommand[] = [["GET", key]];
    const { readReplies } = await locks.transaction(key, reads, () => {});
    expectTypeOf(readReplies).toEqualTypeOf<Reply[]>();
    expect(readReplies).toEqual(["a"]);
  });
});
