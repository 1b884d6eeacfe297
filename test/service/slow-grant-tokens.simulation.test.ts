import { describe, expect, it } from "vitest";
import { createLocks, type Lease, type Locks, type Store } from "../../packages/sdk/core/index.ts";
import { createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, dropRequest, type Instance, useVirtualService } from "./virtual-service.ts";

const { startInstance, connect, issueFutureTokens, singleNode } = useVirtualService();
const TTL_MS = 5000;
const OPTIONS = { ttlMs: TTL_MS, waitMs: 60_000 };

/** Ends enough leases that a free lock forgets its earlier attempts. Returns the last token. */
async function forgetAttempts(acquire: () => Promise<Lease>, rival: Locks): Promise<number> {
  let fence = 0;
  for (let i = 0; i < 17; i++) {
    const lease = await acquire();
    fence = lease.fence;
    await sleep(20);
    await rival.forceRelease(lease.name, { fence });
  }
  return fence;
}

/**
 * Records the acquire requests that an instance sends to its databases.
 *
 * @returns a function that waits for the first grant to expire, has the lock forget it, and redelivers its requests.
 */
function recordDuplicates(service: Instance, rival: Locks, take = () => rival.acquire("a")) {
  const duplicates = new Map<number, () => Promise<Response>>();
  service.link = async ({ node, deliver }) => {
    const response = await deliver();
    if (!duplicates.has(node) && (await response.clone().text()).includes("granted"))
      duplicates.set(node, deliver);
    return response;
  };
  const state = { lastFence: Number.POSITIVE_INFINITY, hasRun: false };
  async function regrant(): Promise<void> {
    if (state.hasRun) return;
    state.hasRun = true;
    await sleep(TTL_MS + 100);
    state.lastFence = await forgetAttempts(take, rival);
    for (const deliver of duplicates.values()) expect(await (await deliver()).text()).toContain("granted");
  }
  return { state, regrant };
}

type Hook = (step: "granted" | "extending") => Promise<unknown> | undefined;

function withHook(store: Store, hook: Hook): Store["run"] {
  return async (script, keys, args, options) => {
    if (script.name === "extend") await hook("extending");
    const reply = await store.run(script, keys, args, options);
    if (JSON.stringify(reply).includes("granted")) await hook("granted");
    return reply;
  };
}

const direct = ({ store }: Instance, hook: Hook) =>
  createLocks({ store: { ...store, run: withHook(store, hook) } });
const wrapped = ({ store }: Instance, hook: Hook) => createLocks({ store: { run: withHook(store, hook) } });

/** The grant is slow, and later requests are delayed until the hook has finished. */
function throughService(service: Instance, hook: Hook): Locks {
  let outage: Promise<unknown> | undefined;
  return clientOf({
    async fetch(request) {
      await outage;
      const response = await service.fetch(request);
      if (outage || response.status !== 200) return response;
      outage = hook("granted");
      return sleep(1500).then(() => response);
    },
  });
}

describe.each([
  ["one database", "directly", direct],
  ["a quorum", "directly", direct],
  ["a quorum", "through a wrapper that forwards only run", wrapped],
  ["one database", "through the service", throughService],
  ["a quorum", "through the service", throughService],
] as const)("a slow grant on %s, %s", (store, _, connectCaller) => {
  it.each([{ names: ["a"] }, { names: ["a", "b"] }])(
    "P2 doesn't return its token for $names once a duplicate has the lock",
    async ({ names }) => {
      const service = await startInstance(store);
      const rival = store === "a quorum" ? connect().locks : singleNode(3);
      const { state, regrant } = recordDuplicates(service, rival, async () => {
        for (const name of names.slice(1))
          await rival.forceRelease(name, { fence: (await rival.acquire(name)).fence });
        return rival.acquire("a");
      });
      const caller = connectCaller(service, (step) => (step === "granted" ? regrant() : undefined));
      const { fence } = await caller.acquireAll(names, OPTIONS);
      expect(fence).toBeGreaterThan(state.lastFence);
    },
  );
});

it("P2 checks a quorum's token if the grant expires during its extension", async () => {
  const service = await startInstance("a quorum");
  const { state, regrant } = recordDuplicates(service, connect().locks);
  const caller = direct(service, (step) =>
    step === "extending" ? regrant() : sleep(state.hasRun ? 0 : 2000),
  );
  expect((await caller.acquire("a", OPTIONS)).fence).toBeGreaterThan(state.lastFence);
});

it.each([
  ["a semaphore", (locks: Locks) => locks.semaphore("a", { permits: 2 }).acquire(OPTIONS)],
  ["a write lock", (locks: Locks) => locks.readWrite("a").write.acquire(OPTIONS)],
])("P2 doesn't return an ended grant's token for %s", async (_, acquire) => {
  const service = await startInstance("one database");
  const { state, regrant } = recordDuplicates(service, singleNode(3), () => acquire(singleNode(3)));
  const caller = direct(service, (step) => (step === "granted" ? regrant() : undefined));
  expect((await acquire(caller)).fence).toBeGreaterThan(state.lastFence);
});

it.each([
  ["directly", (service: Instance) => createLocks({ store: service.store })],
  ["through the service", clientOf],
])("P2 doesn't merge a duplicate's grant into a multi-lock lease, %s", async (_, connectCaller) => {
  const service = await startInstance("one database");
  const rival = singleNode(3);
  await rival.acquire("b", { ttlMs: 1000 });
  let duplicate: (() => Promise<Response>) | undefined;
  let lastFence = Number.POSITIVE_INFINITY;
  let grantCount = 0;
  service.link = async ({ deliver }) => {
    const response = await deliver();
    if (!(await response.clone().text()).includes("granted")) return response;
    duplicate ??= deliver;
    if (++grantCount !== 2) return response;
    await rival.forceRelease("a");
    lastFence = await forgetAttempts(() => rival.acquire("a"), rival);
    expect(await (await duplicate()).text()).toContain("granted");
    return response;
  };
  expect((await connectCaller(service).acquireAll(["a", "b"], OPTIONS)).fence).toBeGreaterThan(lastFence);
});

it.each([
  [
    "once",
    (store: Store, fn: (run: { fence: number }) => void) => createOnce({ store })("task", fn, OPTIONS),
  ],
  [
    "a job",
    (store: Store, fn: (run: { fence: number }) => void) =>
      createCron({ store }).run({ job: "task", occurrence: "first", ttlMs: TTL_MS }, fn),
  ],
])("P2 doesn't run %s under an ended grant's token", async (_, run) => {
  const service = await startInstance("one database");
  const rival = singleNode(3);
  let lockName = "";
  const { state, regrant } = recordDuplicates(service, rival, () => rival.acquire(lockName));
  const stall = withHook(service.store, (step) => (step === "granted" ? regrant() : undefined));
  const store: Store = {
    ...service.store,
    run(script, keys, ...rest) {
      lockName ||= /\{(.*)\}$/.exec(keys[0] ?? "")?.[1] ?? "";
      return stall(script, keys, ...rest);
    },
  };
  const fences: number[] = [];
  const recordRun = () => run(store, ({ fence }) => void fences.push(fence));
  await expect(recordRun()).rejects.toMatchObject({ code: "unavailable" });
  await sleep(1000);
  await recordRun();
  expect(fences.map((fence) => fence > state.lastFence)).toEqual([true]);
});

it("keeps a quorum's slow grant if one node has a higher token and another fails", async () => {
  const service = await startInstance("a quorum");
  await sleep(100);
  await issueFutureTokens(2);
  const steps: string[] = [];
  service.link = ({ node, deliver }) => {
    if (node === 2 && steps.length === 0) return sleep(200).then(deliver);
    return node === 0 && steps.includes("extending") ? dropRequest() : deliver();
  };
  const lease = await direct(service, (step) => {
    steps.push(step);
    return sleep(step === "granted" ? 2000 : 0);
  }).acquire("a", OPTIONS);
  expect((await singleNode(2).inspect("a")).holders[0]?.fence).toBeGreaterThan(lease.fence);
  expect(steps).toEqual(["granted", "extending"]);
});

it.each(["one database", "a quorum"] as const)(
  "P14 counts a slow grant's TTL from its extension on %s",
  async (store) => {
    const service = await startInstance(store);
    const caller = direct(service, (step) => sleep(step === "granted" ? 2000 : 0));
    const lease = await caller.acquire("a", OPTIONS);
    expect(lease.remainingMs()).toBeGreaterThan(TTL_MS - 500);
  },
);
