import { describe, expect, it } from "vitest";
import { startGateway } from "../../../packages/dev/gateway/index.ts";
import {
  createGuard,
  createLocks,
  foundQuorum,
  quorumStore,
  restStore,
  type Store,
} from "../../../packages/sdk/core/index.ts";
import { createCron, createOnce } from "../../../packages/sdk/cron/index.ts";

const untouched = (): Store => ({
  run: () => {
    throw new Error("a request was sent");
  },
});
const three = () => [untouched(), untouched(), untouched()];
const refused = (text: string) =>
  expect.objectContaining({ code: "invalid-argument", message: expect.stringContaining(text) });

describe("quorum configuration validation", () => {
  const one = untouched();
  it.each([
    ["a node list that isn't an array", undefined, {}, "an array of 3 to 9 stores"],
    ["fewer than three stores", [one, untouched()], {}, "an array of 3 to 9 stores"],
    ["more than nine stores", Array.from({ length: 10 }, untouched), {}, "an array of 3 to 9 stores"],
    [
      "a node that isn't a store",
      [one, untouched(), {}],
      {},
      "node-3 must be a store, such as restStore({ url, token })",
    ],
    ["an undefined store", [one, undefined, untouched()], {}, "node-2 must be a store"],
    ["a store that is listed twice", [one, untouched(), one], {}, "node-3 is a duplicate store"],
    [
      "a node that is itself a quorum",
      [quorumStore(three()), untouched(), untouched()],
      {},
      "node-1 is itself a quorum",
    ],
    [
      "a node that is a Redis Cluster",
      [one, untouched(), { ...untouched(), slotOf: () => 1 }],
      {},
      "node-3 is a Redis Cluster",
    ],
    ["an unknown option", three(), { quorum: 2 }, "unknown quorumStore option"],
    ["a fractional maxTtlMs", three(), { maxTtlMs: 1.5 }, "maxTtlMs must be a whole number"],
    ["a maxTtlMs longer than a day", three(), { maxTtlMs: 86_400_001 }, "maxTtlMs must be a whole number"],
    ["a nodeTimeoutMs of 0", three(), { nodeTimeoutMs: 0 }, "nodeTimeoutMs must be a whole number"],
    ["a driftFactor of 0", three(), { driftFactor: 0 }, "driftFactor must be a number from 0.01 to 0.5"],
    ["a driftFactor of NaN", three(), { driftFactor: Number.NaN }, "driftFactor must be"],
    ["a writeBack that isn't a boolean", three(), { writeBack: "yes" }, "writeBack must be true or false"],
    [
      "an unknown value for restarts",
      three(),
      { restarts: "maybe" },
      'restarts must be "lossy" or "durable"',
    ],
    ["fewer labels than nodes", three(), { labels: ["a", "b"] }, "labels must be unique, one per node"],
    ["duplicate labels", three(), { labels: ["a", "b", "a"] }, "labels must be unique, one per node"],
    [
      "a label that contains a space",
      three(),
      { labels: ["a", "b", "c d"] },
      "labels must be unique, one per node",
    ],
    ["a membership that isn't a valid namespace", three(), { membership: "{}" }, "namespace must be"],
    ["a waitUntil that isn't a function", three(), { waitUntil: 1 }, "waitUntil must be a function"],
    ["a clock without a now() method", three(), { clock: {} }, "clock must have a now() method"],
  ])("quorumStore throws on %s", (_, nodes, options, text) => {
    expect(() => quorumStore(nodes as never, options as never)).toThrow(refused(text));
  });

  it("foundQuorum rejects duplicate stores, an invalid namespace, and unknown options", async () => {
    await expect(foundQuorum([one, one, one])).rejects.toEqual(refused("duplicate store"));
    await expect(foundQuorum(three(), { namespace: "{}" })).rejects.toEqual(refused("namespace"));
    await expect(foundQuorum(three(), { maxTtlMs: 5 } as never)).rejects.toEqual(
      refused("unknown foundQuorum option"),
    );
  });
});

describe("misuse of a quorum", () => {
  const store = quorumStore(three());
  const locks = createLocks({ store });
  const locksOnly = "a quorum supports exclusive locks only";
  it.each([
    ["semaphores", () => locks.semaphore("a", { permits: 2 }).acquire(), locksOnly],
    ["a semaphore with one permit", () => locks.semaphore("a", { permits: 1 }).tryAcquire(), locksOnly],
    ["read locks", () => locks.readWrite("a").read.tryAcquire(), locksOnly],
    ["write locks", () => locks.readWrite("a").write.acquire(), locksOnly],
    ["latches", () => locks.latch("a", { count: 2, keepMs: 3_600_000 }).countDown(), locksOnly],
    ["the maxWaiters option", () => locks.acquire("a", { maxWaiters: 3 }), "a quorum has no queue"],
    [
      "the steal option",
      () => locks.acquire("a", { steal: true, waitMs: 0 }),
      "a quorum cannot steal a lock",
    ],
    [
      "a TTL above maxTtlMs",
      () => locks.acquire("a", { ttlMs: 60_001 }),
      "must not exceed the quorum's maxTtlMs",
    ],
    [
      "a TTL and lock delay that add up to more than maxTtlMs",
      () => locks.acquire("a", { ttlMs: 50_000, lockDelayMs: 10_001 }),
      "ttlMs plus lockDelayMs must not exceed",
    ],
    ["an invalid namespace for health()", () => store.health("{}"), "namespace must be"],
    [
      "an unknown option for health()",
      () => store.health("a", { timeout: 1 } as never),
      "unknown health option",
    ],
  ])("rejects %s before sending any request", async (_, attempt, text) => {
    await expect(attempt()).rejects.toEqual(refused(text));
  });

  it.each([
    ["createGuard", () => createGuard({ store })],
    ["createOnce", () => createOnce({ store })],
    ["createCron", () => createCron({ store })],
  ])("%s throws if given a quorum, which can't store values", (maker, make) => {
    expect(make).toThrow(refused(`${maker} stores values`));
  });

  it("rethrows a non-Holdfast error unchanged if a majority of the stores throws it", async () => {
    const error = Object.assign(new Error("Dynamic server usage"), { digest: "DYNAMIC_SERVER_USAGE" });
    const throwing: () => Store = () => ({ run: () => Promise.reject(error) });
    const tryWith = (last: Store) =>
      createLocks({ store: quorumStore([throwing(), throwing(), last]) }).tryAcquire("a");
    await expect(tryWith(throwing())).rejects.toBe(error);
    const away = restStore({
      url: "https://store.invalid",
      token: "none",
      fetch: () => Promise.reject(new TypeError("fetch failed")),
    });
    await expect(tryWith(away)).rejects.toBe(error);
    const locks = createLocks({ store: quorumStore([throwing(), throwing(), throwing()]) });
    await expect(locks.inspect("a")).rejects.toBe(error);
    await expect(locks.list()).rejects.toBe(error);
  });

  it("rejects with unauthorized and identifies the node if the credentials are wrong", async () => {
    const gateway = await startGateway({ port: 0, tokens: "another" });
    const stores = ["a", "b", "c"].map((token) => restStore({ url: gateway.url, token }));
    const error = await createLocks({ store: quorumStore(stores) })
      .tryAcquire("a")
      .catch((error: unknown) => error);
    expect(error).toMatchObject({
      code: "unauthorized",
      message: expect.stringMatching(/^lock "a": node-\d: /),
    });
    await expect(foundQuorum(stores)).rejects.toThrow("node-1: ");
    await gateway.close();
  });
});
