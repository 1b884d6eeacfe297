import { describe, expect, it } from "vitest";
import type { FetchFault } from "../../../packages/dev/testing/index.ts";
import { foundQuorum, type Store } from "../../../packages/sdk/core/index.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { DOWN, MAX_TTL_MS, UNAVAILABLE, useVirtualQuorum } from "./support/virtual-quorum.ts";

const { nodes, connect } = useVirtualQuorum();

async function empty(...indexes: number[]): Promise<void> {
  for (const index of indexes) await nodes[index]?.command("FLUSHALL");
}

const states = async () => (await connect().store.health()).map(({ state }) => state);

/** A read has only the command, the script, the key count, one key, and three arguments. */
const isAdmission: NonNullable<FetchFault["when"]> = ([command = []]) => command.length > 7;

describe("foundQuorum on an existing quorum", () => {
  it("resolves if every node votes, and keeps held locks", async () => {
    await connect().locks.acquire("a", { ttlMs: MAX_TTL_MS });
    await foundQuorum(connect().stores);
    expect(await connect().locks.tryAcquire("a")).toBeNull();
  });

  it("admits no node that lost a lease, and says when they will vote", async () => {
    await connect().locks.acquire("a", { ttlMs: MAX_TTL_MS });
    await empty(1, 2);
    const expectWait = (seconds: number) =>
      expect(foundQuorum(connect().stores)).rejects.toMatchObject({
        ...UNAVAILABLE,
        message: expect.stringMatching(new RegExp(`^node-2, node-3 can't vote yet.* in ${seconds} s`)),
      });
    await expectWait(60);
    await sleep(20_000);
    await expectWait(40);
    expect(await connect().locks.tryAcquire("a")).toBeNull();
    await sleep(40_000);
    await connect().locks.acquire("a", { ttlMs: 1000 });
    await foundQuorum(connect().stores);
  });

  it("admits no node if all of them restarted, but one remembers the quorum", async () => {
    await empty(1, 2);
    const member = String(await nodes[0]?.command("GET", "holdfast:member"));
    await nodes[0]?.command("SET", "holdfast:member", member.replace("voting", "barred"));
    await expect(foundQuorum(connect().stores)).rejects.toThrow("node-1, node-2, node-3 can't vote yet");
    expect(await states()).toEqual(["barred", "barred", "barred"]);
  });

  it("admits no node if the only one that remembers the quorum doesn't respond", async () => {
    await empty(1, 2);
    await expect(foundQuorum(connect({ 0: DOWN }).stores)).rejects.toMatchObject(UNAVAILABLE);
    expect(await states()).toEqual(["voting", "barred", "barred"]);
  });
});

describe("foundQuorum on new nodes", () => {
  it.each<[string, FetchFault]>([
    ["the reply to a read is lost", { action: "drop-reply", when: (...request) => !isAdmission(...request) }],
    ["the reply to an admission is lost", { action: "drop-reply", when: isAdmission }],
    ["a node is slow", { action: "delay-request", delayMs: 2000, times: 2 }],
  ])("admits every node, even after an app has tried to use them, if %s", async (_, fault) => {
    await empty(0, 1, 2);
    await expect(connect().locks.tryAcquire("a")).rejects.toThrow("foundQuorum");
    await foundQuorum(connect({ 1: fault }).stores);
    expect(await states()).toEqual(["voting", "voting", "voting"]);
  });

  it("can be retried if a node couldn't be read", async () => {
    await empty(0, 1, 2);
    await expect(foundQuorum(connect({ 2: DOWN }).stores)).rejects.toMatchObject(UNAVAILABLE);
    await foundQuorum(connect().stores);
    expect(await states()).toEqual(["voting", "voting", "voting"]);
  });

  it("rejects a retry if only some nodes were admitted, and the rest vote after maxTtlMs", async () => {
    await empty(0, 1, 2);
    const fault = { ...DOWN, when: isAdmission };
    await expect(foundQuorum(connect({ 1: fault, 2: fault }).stores)).rejects.toMatchObject(UNAVAILABLE);
    await expect(foundQuorum(connect().stores)).rejects.toThrow(/^node-2, node-3 can't vote yet.*maxTtlMs/);
    await sleep(MAX_TTL_MS);
    await connect().locks.acquire("a", { ttlMs: 1000 });
    expect(await states()).toEqual(["voting", "voting", "voting"]);
  });

  it("admits no emptied node when copies of its requests arrive late", async () => {
    await empty(0, 1, 2);
    const copies: (() => Promise<unknown>)[] = [];
    const recording = (store: Store): Store => ({
      run(script, keys, args, options) {
        copies.push(() => store.run(script, keys, args));
        return store.run(script, keys, args, options);
      },
    });
    await foundQuorum(connect().stores.map(recording));
    await sleep(2 * MAX_TTL_MS);
    await connect().locks.acquire("a", { ttlMs: MAX_TTL_MS });
    await empty(1, 2);
    for (const deliver of copies) await deliver();
    expect(await connect().locks.tryAcquire("a")).toBeNull();
    expect(await states()).toEqual(["voting", "barred", "barred"]);
  });
});
