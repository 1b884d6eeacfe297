import { setTimeout as sleep } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { createLocks, type Lease, type Locks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { type Bench, beginMeasurement, measureMs, newName } from "./benchmark-runner.ts";
import type { Network } from "./start-simulated-network.ts";

/**
 * Measures the per-item cost at small and large item counts. It should stay constant.
 *
 * @param detail - `bill` reports only requests and commands, because time and memory mean little at small counts.
 */
export async function costPerItem(
  bench: Bench,
  scenario: string,
  counts: readonly number[],
  workloads: readonly Workload[],
  detail: "bill" | "all" = "all",
): Promise<void> {
  const { network } = bench;
  await network.call("setRtt", 0);
  for (const { what, prepare } of workloads)
    for (const count of counts) {
      const add = beginMeasurement(bench, scenario, `${what}: ${count.toLocaleString("en")}`);
      const client = connect(network);
      await (await client.locks.acquire("bench:warm")).release();
      const memoryBefore = await readMemory(network);
      const { run, end } = await prepare(client, count);
      await network.call("resetMeter");
      const elapsedMs = await measureMs(run);
      const { requests, billedCommands } = await network.call("meter");
      const memoryAfter = await readMemory(network);
      await end?.();
      add("requests", "requests", requests / count);
      add("billed", "commands", billedCommands / count);
      if (detail === "bill") continue;
      add("time", "ms", elapsedMs / count);
      add("memory of the client", "bytes", Math.max(memoryAfter.client - memoryBefore.client, 0) / count);
      add("memory of the server", "bytes", Math.max(memoryAfter.server - memoryBefore.server, 0) / count);
    }
}

async function readMemory({ call }: Network): Promise<{ client: number; server: number }> {
  collectGarbage();
  const info = String(await call("command", "INFO", "memory"));
  return {
    client: process.memoryUsage().heapUsed,
    server: Number(/^used_memory:(\d+)/m.exec(info)?.[1] ?? Number.NaN),
  };
}

let gc: (() => void) | undefined;

function collectGarbage(): void {
  if (!gc) {
    setFlagsFromString("--expose-gc");
    gc = runInNewContext("gc") as () => void;
  }
  gc();
}

export type Client = ReturnType<typeof connect>;

function connect({ url, token }: Network) {
  let pendingRequests = 0;
  const countingFetch: typeof fetch = async (input, init) => {
    pendingRequests++;
    try {
      return await fetch(input, init);
    } finally {
      pendingRequests--;
    }
  };
  const store = restStore({ url, token, fetch: countingFetch });
  return {
    locks: createLocks({ store }),
    store,
    /** Waits until all of the client's requests complete, except the event stream. */
    async waitForIdle() {
      // A response may trigger another request, such as joining the queue after the first attempt.
      for (let idleTicks = 0; idleTicks < 3; idleTicks = pendingRequests === 0 ? idleTicks + 1 : 0)
        await sleep(1);
    },
  };
}

/** A task with a variable number of items. */
export interface Workload {
  /** The label in the table. */
  readonly what: string;
  /** Unmeasured setup. `observeMs` is how long idle items are observed. Default: 10 s. */
  prepare(client: Client, count: number, observeMs?: number): Promise<PreparedWorkload>;
}

export interface PreparedWorkload {
  /** The measured part. Memory is read afterward. */
  run(): Promise<unknown>;
  /** Cleans up for the next task. */
  end?(): Promise<unknown>;
}

const HOUR_MS = 3_600_000;
const LONG_LEASE_OPTIONS = { ttlMs: HOUR_MS, waitMs: HOUR_MS } as const;
const OBSERVE_MS = 10_000;
/** Limits concurrent requests, because operating systems don't allow a connection for each of 10,000 waiters. */
const CONCURRENCY = 50;

/** Starts `count` waiters and resolves once all are queued. `wait` receives an index below 50. */
export async function enqueueWaiters<T>(
  { waitForIdle }: Client,
  count: number,
  wait: (index: number) => Promise<T>,
): Promise<Promise<T>[]> {
  const waiting: Promise<T>[] = [];
  while (waiting.length < count) {
    const batchSize = Math.min(CONCURRENCY, count - waiting.length);
    for (let index = 0; index < batchSize; index++) waiting.push(wait(index));
    await waitForIdle();
  }
  return waiting;
}

export const WORKLOADS: readonly Workload[] = [
  {
    what: "names: taking each",
    async prepare({ locks }, count) {
      const leases: Lease[] = [];
      return {
        run: () =>
          forEachConcurrently(newNames(count), async (name) =>
            leases.push(await locks.acquire(name, LONG_LEASE_OPTIONS)),
          ),
        end: () => forEachConcurrently(leases, (lease) => lease.release()),
      };
    },
  },
  {
    what: "names: listing all",
    async prepare({ locks }, count) {
      const prefix = `${newName()}:`;
      const leases = await acquireEach(
        locks,
        newNames(count).map((name) => prefix + name),
      );
      return {
        async run() {
          let cursor: string | undefined;
          do
            ({ cursor } = await locks.list({ prefix, limit: 1000, ...(cursor !== undefined && { cursor }) }));
          while (cursor !== undefined);
        },
        end: () => forEachConcurrently(leases, (lease) => lease.release()),
      };
    },
  },
  waiterWorkload("waiters: 10 s without a change", (_, observeMs) => sleep(observeMs)),
  waiterWorkload("waiters: all give up at once", (abortAll) => abortAll()),
  {
    what: "holders: permits of one semaphore",
    async prepare({ locks }, count) {
      const semaphore = locks.semaphore(newName(), { permits: count });
      const leases: Lease[] = [];
      return {
        run: () =>
          forEachConcurrently(Array(count).fill(0), async () =>
            leases.push(await semaphore.acquire(LONG_LEASE_OPTIONS)),
          ),
        end: () => forEachConcurrently(leases, (lease) => lease.release()),
      };
    },
  },
  {
    what: "leases: 10 s of renewing 30 s each",
    async prepare({ locks }, count, observeMs = OBSERVE_MS) {
      const leases = await acquireEach(locks, newNames(count), { ttlMs: 30_000, renew: true });
      return {
        run: () => sleep(observeMs),
        end: () => forEachConcurrently(leases, (lease) => lease.release()),
      };
    },
  },
  {
    what: "jobs: one run each",
    async prepare({ store }, count) {
      const cron = createCron({ store });
      const run = (job: string) => cron.run({ job, occurrence: "once" }, () => "done");
      return { run: () => forEachConcurrently(newNames(count), run) };
    },
  },
];

/** Waiters for one lock, sharing one client. */
function waiterWorkload(
  what: string,
  run: (abortAll: () => Promise<unknown>, observeMs: number) => Promise<unknown>,
): Workload {
  return {
    what,
    async prepare(client, count, observeMs = OBSERVE_MS) {
      const { locks } = client;
      const name = newName();
      const holder = await locks.acquire(name, LONG_LEASE_OPTIONS);
      const controllers: AbortController[] = [];
      const waits = await enqueueWaiters(client, count, () => {
        const controller = new AbortController();
        controllers.push(controller);
        return locks.acquire(name, { ...LONG_LEASE_OPTIONS, signal: controller.signal }).catch(() => {});
      });
      const abortAll = () => {
        for (const controller of controllers) controller.abort();
        return Promise.all(waits);
      };
      return {
        run: () => run(abortAll, observeMs),
        async end() {
          await abortAll();
          while ((await locks.inspect(name)).waiting > 0) await sleep(20);
          await holder.release();
        },
      };
    },
  };
}

export const newNames = (count: number): string[] => Array.from({ length: count }, newName);

async function acquireEach(locks: Locks, names: readonly string[], options = {}): Promise<Lease[]> {
  const leases: Lease[] = [];
  await forEachConcurrently(names, async (name) =>
    leases.push(await locks.acquire(name, { ...LONG_LEASE_OPTIONS, ...options })),
  );
  return leases;
}

async function forEachConcurrently<T>(items: readonly T[], fn: (item: T) => Promise<unknown>): Promise<void> {
  const iterator = items.values();
  const worker = async () => {
    for (const item of iterator) await fn(item);
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, worker));
}
