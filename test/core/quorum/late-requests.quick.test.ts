import { expect, it } from "vitest";
import { createLocks, HoldfastError, quorumStore, type Store } from "../../../packages/sdk/core/index.ts";
import { sleep } from "../fail-open/outage-and-outcome-helpers.ts";
import { DOWN, useVirtualQuorum } from "./support/virtual-quorum.ts";

const { connect, singleNode } = useVirtualQuorum();
const noResponse = () => new HoldfastError("unavailable", "no response");

/** A quorum whose first grant is slow, and whose first extension reaches only one node. */
function withPartlyExtendedGrant(): Store {
  let extendCount = 0;
  const store = quorumStore(
    connect().stores.map((node) => ({
      ...node,
      async run(script, ...args) {
        if (script.name === "extend" && [2, 3].includes(++extendCount)) throw noResponse();
        return node.run(script, ...args);
      },
    })),
  );
  return {
    ...store,
    async run(...args) {
      const reply = await store.run(...args);
      if (extendCount === 0 && JSON.stringify(reply).includes("granted")) await sleep(3500);
      return reply;
    },
  };
}

it("gives a waiter every node's vote if it could only partly extend an earlier grant", async () => {
  await connect().locks.acquire("a", { ttlMs: 1000 });
  const { fence } = await createLocks({ store: withPartlyExtendedGrant() }).acquire("a");
  await sleep(100);
  for (const node of [0, 1, 2])
    expect((await singleNode(node).inspect("a")).holders).toMatchObject([{ fence }]);
});

it("ends a waiter's own attempt ID and frees the lock if its grant can't be extended", async () => {
  await connect().locks.acquire("a", { ttlMs: 1000 });
  const locks = createLocks({ store: withPartlyExtendedGrant() });
  await expect(locks.acquire("a", { attemptId: "order-42" })).rejects.toMatchObject({
    code: "attempt-ended",
  });
  await sleep(100);
  expect(await connect().locks.tryAcquire("a")).not.toBeNull();
});

it("P1 keeps a waiter's lease despite late cancel requests if a wrapper forwards only run", async () => {
  await connect().locks.acquire("a", { ttlMs: 3000 });
  const lateCancels: (() => Promise<unknown>)[] = [];
  let isFaulty = false;
  const nodes = connect().stores.map(
    (node, i): Store => ({
      ...node,
      async run(script, keys, args, options) {
        const isCancel = args.includes("cancel");
        if (isCancel) lateCancels.push(() => node.run(script, keys, args));
        if (isCancel || (isFaulty && i === 0)) throw noResponse();
        return node.run(script, keys, args, options);
      },
    }),
  );
  const onEvent = ({ type }: { type: string }) => {
    isFaulty ||= type === "contended";
  };
  await createLocks({ store: { run: quorumStore(nodes).run }, onEvent }).acquire("a");

  expect(isFaulty).toBe(true);
  for (const deliver of lateCancels) await deliver();
  expect(await connect({ 0: DOWN }).locks.tryAcquire("a")).toBeNull();
});
