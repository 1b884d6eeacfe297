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

describe("invalid quorums", () => {
  const one = untouched();
  it.each([
    ["no array", undefined, {}, "an array of 3 to 9 stores"],
    ["two stores", [one, untouched()], {}, "an array of 3 to 9 stores"],
    ["ten stores", Array.from({ length: 10 }, untouched), {}, "an array of 3 to 9 stores"],
    ["no store", [one, untouched(), {}], {}, "node-3 must be a store, such as restStore({ url, token })"],
    ["an undefined store", [one, undefined, untouched()], {}, "node-2 must be a store"],
    ["a store that is listed twice", [one, untouched(), one], {}, "node-3 is a duplicate store"],
    ["a quorum", [quorumStore(three()), untouched(), untouched()], {}, "node-1 is itself a quorum"],
    ["a cluster", [one, untouched(), { ...untouched(), slotOf: () => 1 }], {}, "node-3 is a Redis Cluster"],
    ["an unknown option", three(), { quorum: 2 }, "unknown quorumStore option"],
    ["maxTtlMs", three(), { maxTtlMs: 1.5 }, "maxTtlMs must be a whole number"],
    ["maxTtlMs beyond a day", three(), { maxTtlMs: 86_400_001 }, "maxTtlMs must be a whole number"],
    ["nodeTimeoutMs", three(), { nodeTimeoutMs: 0 }, "nodeTimeoutMs must be a whole number"],
    ["driftFactor", three(), { driftFactor: 0 }, "driftFactor must be a number from 0.01 to 0.5"],
    ["driftFactor", three(), { driftFactor: Number.NaN }, "driftFactor must be"],
    ["writeBack", three(), { writeBack: "yes" }, "writeBack must be true or false"],
    ["restarts", three(), { restarts: "maybe" }, 'restarts must be "lossy" or "durable"'],
    ["labels", three(), { labels: ["a", "b"] }, "labels must be unique, one per node"],
    ["labels", three(), { labels: ["a", "b", "a"] }, "labels must be unique, one per node"],
    ["labels", three(), { labels: ["a", "b", "c d"] }, "labels must be unique, one per node"],
    ["membership", three(), { membership: "{}" }, "namespace must be"],
    ["waitUntil", three(), { waitUntil: 1 }, "waitUntil must be a function"],
    ["clock", three(), { clock: {} }, "clock must have a now() method"],
  ])("quorumStore refuses %s", (_, nodes, options, text) => {
    expect(() => quorumStore(nodes as never, options as never)).toThrow(refused(text));
  });

  it("foundQuorum refuses the same", async () => {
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
    ["a semaphore of one", () => locks.semaphore("a", { permits: 1 }).tryAcquire(), locksOnly],
    ["readers", () => locks.readWrite("a").read.tryAcquire(), locksOnly],
    ["writers", () => locks.readWrite("a").write.acquire(), locksOnly],
    ["latches", () => locks.latch("a", { count: 2 }).countDown(), locksOnly],
    ["a limit for the queue", () => locks.acquire("a", { maxWaiters: 3 }), "a quorum has no queue"],
    ["stealing", () => locks.acquire("a", { steal: true, waitMs: 0 }), "a quorum cannot steal a lock"],
    [
      "a TTL above maxTtlMs",
      () => locks.acquire("a", { ttlMs: 60_001 }),
      "must not exceed the quorum's maxTtlMs",
    ],
    [
      "a TTL and lock-delay above maxTtlMs together",
      () => locks.acquire("a", { ttlMs: 50_000, lockDelayMs: 10_001 }),
      "ttlMs plus lockDelayMs must not exceed",
    ],
    ["an invalid namespace for health", () => store.health("{}"), "namespace must be"],
    [
      "an unknown option for health",
      () => store.health("a", { timeout: 1 } as never),
      "unknown health option",
    ],
  ])("%s: refused before any request is sent", async (_, attempt, text) => {
    await expect(attempt()).rejects.toEqual(refused(text));
  });

  it.each([
    ["createGuard", () => createGuard({ store })],
    ["createOnce", () => createOnce({ store })],
    ["createCron", () => createCron({ store })],
  ])("%s refuses a quorum, since it stores values", (maker, make) => {
    expect(make).toThrow(refused(`${maker} stores values`));
  });

  it("an error that is not from this library reaches the caller unchanged if a majority of the stores throws it", async () => {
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

  it("wrong credentials are reported with the code unauthorized and the node", async () => {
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
