import { type AcquireOptions, createGuard } from "../../../packages/sdk/core/index.ts";
import { newName } from "../benchmark-runner.ts";
import { type Client, enqueueWaiters, newNames, type Workload } from "../per-item-cost.ts";

interface Releasable {
  release(): Promise<unknown>;
}

interface Primitive {
  readonly name: string;
  /** Runs one complete, uncontended operation. */
  runUncontended(client: Client, name: string): Promise<unknown>;
  /**
   * The contended case: `block` makes every `acquire` wait until it's released. Undefined if the primitive never waits.
   */
  readonly contended?: (
    client: Client,
    name: string,
  ) => { acquire(): Promise<Releasable>; block(): Promise<Releasable> };
}

type Acquire = (client: Client, name: string) => Promise<Releasable>;

const WAIT_FOREVER: AcquireOptions = { waitMs: Number.POSITIVE_INFINITY };
const PERMITS = 3;

function lockPrimitive(name: string, acquire: Acquire, block: Acquire = acquire): Primitive {
  return {
    name,
    runUncontended: async (client, name) => (await acquire(client, name)).release(),
    contended: (client, name) => ({ acquire: () => acquire(client, name), block: () => block(client, name) }),
  };
}

const acquireWrite: Acquire = ({ locks }, name) => locks.readWrite(name).write.acquire(WAIT_FOREVER);
const acquirePermits =
  (weight: number): Acquire =>
  ({ locks }, name) =>
    locks.semaphore(name, { permits: PERMITS }).acquire({ ...WAIT_FOREVER, weight });

const latch: Primitive = {
  name: "latch of 1",
  async runUncontended({ locks }, name) {
    const latch = locks.latch(name, { count: 1, keepMs: 3_600_000 });
    await latch.countDown();
    await latch.wait();
  },
  contended({ locks }, name) {
    // All waiters for one object share one stream.
    const latch = locks.latch(name, { count: 1, keepMs: 3_600_000 });
    return {
      async acquire() {
        await latch.wait(WAIT_FOREVER);
        return { release: async () => {} };
      },
      block: async () => ({ release: () => latch.countDown() }),
    };
  },
};

const PRIMITIVES: readonly Primitive[] = [
  lockPrimitive("mutex", ({ locks }, name) => locks.acquire(name, WAIT_FOREVER)),
  lockPrimitive("read", ({ locks }, name) => locks.readWrite(name).read.acquire(WAIT_FOREVER), acquireWrite),
  lockPrimitive("write", acquireWrite),
  lockPrimitive(`semaphore, ${PERMITS} permits`, acquirePermits(1), acquirePermits(PERMITS)),
  lockPrimitive("acquireAll, 3 locks", ({ locks }, name) =>
    locks.acquireAll([`${name}:a`, `${name}:b`, `${name}:c`], WAIT_FOREVER),
  ),
  lockPrimitive("election", async ({ locks }, name) => {
    const leadership = await locks.election(name).campaign();
    return { release: () => leadership.resign() };
  }),
  latch,
  {
    name: "guarded set",
    runUncontended: ({ store }, name) => createGuard({ store }).set(name, "value", { fence: 1 }),
  },
];

/** Sequential, uncontended operations. */
export const UNCONTENDED_WORKLOADS: readonly Workload[] = PRIMITIVES.map(({ name, runUncontended }) => ({
  what: `${name}, uncontended`,
  async prepare(client, count) {
    await runUncontended(client, newName());
    return {
      async run() {
        for (const lockName of newNames(count)) await runUncontended(client, lockName);
      },
    };
  },
}));

/** Clients wait for one lock and release it as soon as they acquire it. The first client blocks the others. */
export const CONTENDED_WORKLOADS: readonly Workload[] = PRIMITIVES.flatMap(
  ({ name, runUncontended, contended }) => {
    if (!contended) return [];
    const prepare: Workload["prepare"] = async (client, count) => {
      await runUncontended(client, newName());
      const { block, acquire } = contended(client, newName());
      // Readers all acquire together, but a thousand releases can't be sent concurrently, so each lane sends one at a
      // time.
      const releaseChains: Promise<unknown>[] = [];
      const acquireAndRelease = async (index: number) => {
        const lease = await acquire();
        releaseChains[index] = Promise.resolve(releaseChains[index]).then(() => lease.release());
        await releaseChains[index];
      };
      return {
        async run() {
          const blocker = await block();
          const waiting = await enqueueWaiters(client, count - 1, acquireAndRelease);
          await Promise.all([blocker.release(), ...waiting]);
        },
      };
    };
    return [{ what: `${name}, with waiters`, prepare }];
  },
);
