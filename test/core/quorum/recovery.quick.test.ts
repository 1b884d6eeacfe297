import { expect, it } from "vitest";
import { voteScript } from "../../../packages/sdk/core/commands/scripts.generated.ts";
import { createLocks, quorumStore, type Store } from "../../../packages/sdk/core/index.ts";
import { runsScript } from "../../cron/client-helpers.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { DOWN, MAX_TTL_MS, UNAVAILABLE, useVirtualQuorum } from "./support/virtual-quorum.ts";

const { nodes, connect, issueFutureTokens } = useVirtualQuorum();

it.each([{}, { maxTtlMs: 90_000 }])(
  "nodes that lost a lease don't vote until it must have expired, with the options %j",
  async (options) => {
    const ttlMs = options.maxTtlMs ?? MAX_TTL_MS;
    const { locks } = connect({}, options);
    await locks.acquire("a", { ttlMs });
    for (const node of nodes) await node.command("FLUSHALL");
    for (const waitMs of [ttlMs - 500, 1000]) {
      await expect(locks.tryAcquire("a")).rejects.toMatchObject(UNAVAILABLE);
      await sleep(waitMs);
    }
    expect(await locks.acquire("a")).toMatchObject({ name: "a" });
  },
);

it("a node starts a new waiting period if it loses its data again just before it's admitted", async () => {
  const { store, stores } = connect();
  const [first, ...others] = stores as [Store, ...Store[]];
  await nodes[0]?.command("FLUSHALL");
  await store.health();
  await sleep(MAX_TTL_MS + 1000);
  const run: Store["run"] = async (script, ...rest) => {
    if (script.name === "membership") await nodes[0]?.command("FLUSHALL");
    return first.run(script, ...rest);
  };
  await createLocks({ store: quorumStore([{ run }, ...others]) }).acquire("a");
  await sleep(1000);
  expect((await store.health()).map(({ state }) => state)).toEqual(["barred", "voting", "voting"]);
});

it("a node that lost its data votes again only after learning the highest token from an intact majority", async () => {
  await issueFutureTokens(0);
  const first = await connect({ 2: DOWN }).locks.acquire("a");
  await first.release();
  await nodes[1]?.command("FLUSHALL");
  // Only node 0 still knows the first token. One call starts the recovery, and the other comes after it.
  for (const name of ["b", "c"]) {
    await expect(connect({ 0: DOWN }).locks.tryAcquire(name)).rejects.toMatchObject(UNAVAILABLE);
    await sleep(MAX_TTL_MS + 1000);
  }
  const second = await connect({ 0: { ...DOWN, when: runsScript(voteScript) } }).locks.acquire("a");
  expect(second.fence).toBeGreaterThan(first.fence);
});
