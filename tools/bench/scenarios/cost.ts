import { type AcquireOptions, createGuard } from "../../../packages/sdk/core/index.ts";
import { newName } from "../bench.ts";
import { type Client, newNames, queueUp, type Work } from "../growth.ts";

interface Taken {
  release(): Promise<unknown>;
}

interface Primitive {
  readonly name: string;
  /** Runs one complete, uncontended operation. */
  alone(client: Client, name: string): Promise<unknown>;
  /**
   * The contended case: `block` makes every `take` wait until it's released. Undefined if the primitive never waits.
   */
  readonly contended?: (client: Client, name: string) => { take(): Promise<Taken>; block(): Promise<Taken> };
}

type Take = (client: Client, name: string) => Promise<Taken>;

const WAITING: AcquireOptions = { waitMs: Number.POSITIVE_INFINITY };
const PERMITS = 3;

function lock(name: string, take: Take, block: Take = take): Primitive {
  return {
    name,
    alone: async (client, name) => (await take(client, name)).release(),
    contended: (client, name) => ({ take: () => take(client, name), block: () => block(client, name) }),
  };
}

const write: Take = ({ locks }, name) => locks.readWrite(name).write.acquire(WAITING);
const permits =
  (weight: number): Take =>
  ({ locks }, name) =>
    locks.semaphore(name, { permits: PERMITS }).acquire({ ...WAITING, weight });

const latch: Primitive = {
  name: "latch of 1",
  async alone({ locks }, name) {
    const latch = locks.latch(name, { count: 1 });
    await latch.countDown();
    await latch.wait();
  },
  contended({ locks }, name) {
    // All waiters for one object share one stream.
    const latch = locks.latch(name, { count: 1 });
    return {
      async take() {
        await latch.wait(WAITING);
        return { release: async () => {} };
      },
      block: async () => ({ release: () => latch.countDown() }),
    };
  },
};

const PRIMITIVES: readonly Primitive[] = [
  lock("mutex", ({ locks }, name) => locks.acquire(name, WAITING)),
  lock("read", ({ locks }, name) => locks.readWrite(name).read.acquire(WAITING), write),
  lock("write", write),
  lock(`semaphore, ${PERMITS} permits`, permits(1), permits(PERMITS)),
  lock("acquireAll, 3 names", ({ locks }, name) =>
    locks.acquireAll([`${name}:a`, `${name}:b`, `${name}:c`], WAITING),
  ),
  lock("election", async ({ locks }, name) => {
    const leadership = await locks.election(name).campaign();
    return { release: () => leadership.resign() };
  }),
  latch,
  {
    name: "guarded set",
    alone: ({ store }, name) => createGuard({ store }).set(name, "value", { fence: 1 }),
  },
];

/** Sequential, uncontended operations. */
export const FREE: readonly Work[] = PRIMITIVES.map(({ name, alone }) => ({
  what: `${name}, free`,
  async prepare(client, count) {
    await alone(client, newName());
    return {
      async run() {
        for (const free of newNames(count)) await alone(client, free);
      },
    };
  },
}));

/** Clients wait for one lock and release it as soon as they acquire it. The first client blocks the others. */
export const CONTENDED: readonly Work[] = PRIMITIVES.flatMap(({ name, alone, contended }) => {
  if (!contended) return [];
  const prepare: Work["prepare"] = async (client, count) => {
    await alone(client, newName());
    const { block, take } = contended(client, newName());
    // Readers all acquire together, but a thousand releases can't be sent concurrently, so each lane sends one at a
    // time.
    const lanes: Promise<unknown>[] = [];
    const once = async (lane: number) => {
      const taken = await take();
      lanes[lane] = Promise.resolve(lanes[lane]).then(() => taken.release());
      await lanes[lane];
    };
    return {
      async run() {
        const blocker = await block();
        const waiting = await queueUp(client, count - 1, once);
        await Promise.all([blocker.release(), ...waiting]);
      },
    };
  };
  return [{ what: `${name}, with waiters`, prepare }];
});
