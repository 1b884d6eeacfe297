import { expect, it } from "vitest";
import type { RedisCommand } from "../../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../../support/fixture.ts";

onEveryEngine("a transaction's write that sets a value only if it's missing", (f) => {
  it.each([
    ["SET", "ann", "NX"],
    ["setnx", "ann"],
    ["HSETNX", "12A", "ann"],
    ["MSETNX", "ann"],
  ])("is rejected before any write, and the lock is released: %s", async (name, ...args) => {
    const [{ locks }, seat, revenue] = [f.client(), f.name(), f.name()];
    const writes: RedisCommand[] = [
      ["INCRBY", revenue, 50],
      [name, seat, ...args],
    ];
    for (const order of [writes, writes.toReversed()])
      await expect(locks.transaction(seat, [], () => order)).rejects.toMatchObject({
        code: "invalid-argument",
        message: expect.stringContaining('["EXISTS", key]'),
      });
    expect([await f.gateway.command("EXISTS", seat, revenue), (await locks.inspect(seat)).held]).toEqual([
      0,
      false,
    ]);
  });

  it("starts a counter that a later write increments", async () => {
    const [{ locks }, tries, credits] = [f.client(), f.name(), f.name()];
    const count = () =>
      locks.transaction(tries, [], () => [
        ["SET", tries, 0, "EX", 60, "NX"],
        ["HSETNX", credits, 7, 10],
        ["incr", tries],
        ["HINCRBY", credits, "7", -1],
      ]);
    await count();
    expect((await count()).writeReplies).toEqual([null, 0, 2, 8]);
    expect(await f.gateway.command("TTL", tries)).toBeGreaterThan(0);
  });
});
