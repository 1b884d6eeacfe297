import { setTimeout as sleep } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { createLocks, type Lease, type Locks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { type Bench, begin, newName, timed } from "./bench.ts";
import type { Network } from "./network.ts";

/**
 * Measures the per-item cost at small and large item counts. It should stay constant.
 *
 * @param detail - `bill` reports only requests and commands, because time and memory mean little at small counts.
 */
export async function costPerItem(
  bench: Bench,
  scenario: string,
  counts: readonly number[],
  works: readonly Work[],
  detail: "bill" | "all" = "all",
): Promise<void> {
  const { network } = bench;
  await network.call("setRtt", 0);
  for (const { what, prepare } of works)
    for (const count of counts) {
      const add = begin(bench, scenario, `${what}: ${count.toLocaleString("en")}`);
      const client = connect(network);
      await (await client.locks.acquire("bench:warm")).release();
      const empty = await memory(network);
      const { run, end } = await prepare(client, count);
      await network.call("resetMeter");
      const tookMs = await timed(run);
      const { requests, billedCommands } = await network.call("meter");
      const full = await memory(network);
      await end?.();
      add("requests", "requests", requests / count);
      add("billed", "commands", billedCommands / count);
      if (detail === "bill") continue;
      add("time", "ms", tookMs / count);
      add("memory of the client", "bytes", Math.max(full.client - empty.client, 0) / count);
      add("memory of the server", "bytes", Math.max(full.server - empty.server, 0) / count);
    }
}

async function memory({ call }: Network): Promise<{ client: number; server: number }> {
  collectGarbage();
  const info = String(await call("command", "INFO", "memory"));
  return {
    client: process.memoryUsage().heapUsed,
    server: Number(/^used_memory:(\d+)/m.exec(info)?.[1] ?? Number.NaN),
  };
}

let collect: (() => void) | undefined;

function collectGarbage(): void {
  if (!collect) {
    setFlagsFromString("--expose-gc");
    collect = runInNewContext("gc") as () => void;
  }
  collect();
}

export type Client = ReturnType<typeof connect>;

function connect({ url, token }: Network) {
  let open = 0;
  const counting: typeof fetch = async (input, init) => {
    open++;
    try {
      return await fetch(input, init);
    } finally {
      open--;
    }
  };
  const store = restStore({ url, token, fetch: counting });
  return {
    locks: createLocks({ store }),
    store,
    /** Waits until all of the client's requests complete, except the event stream. */
    async quiet() {
      // A response may trigger another request, such as joining the queue after the first attempt.
      for (let still = 0; still < 3; still = open === 0 ? still + 1 : 0) await sleep(1);
    },
  };
}

/** A task with a variable number of items. */
export interface Work {
  /** The label in the table. */
  readonly what: string;
  /** Unmeasured setup. `watchedMs` is how long idle items are observed. Default: 10 s. */
  prepare(client: Client, count: number, watchedMs?: number): Promise<Prepared>;
}

export interface Prepared {
  /** The measured part. Memory is read afterward. */
  run(): Promise<unknown>;
  /** Cleans up for the next task. */
  end?(): Promise<unknown>;
}

const HOUR_MS = 3_600_000;
const LONG = { ttlMs: HOUR_MS, waitMs: HOUR_MS } as const;
const WATCHED_MS = 10_000;
/** Limits concurrent requests, because operating systems don't allow a connection for each of 10,000 waiters. */
const AT_ONCE = 50;

/** Starts `count` waiters and resolves once all are queued. `wait` receives an index below 50. */
export async function queueUp<T>(
  { quiet }: Client,
  count: number,
  wait: (lane: number) => Promise<T>,
): Promise<Promise<T>[]> {
  const waiting: Promise<T>[] = [];
  while (waiting.length < count) {
    const lanes = Math.min(AT_ONCE, count - waiting.length);
    for (let lane = 0; lane < lanes; lane++) waiting.push(wait(lane));
    await quiet();
  }
  return waiting;
}

export const WORKS: readonly Work[] = [
  {
    what: "names: taking each",
    async prepare({ locks }, count) {
      const leases: Lease[] = [];
      return {
        run: () => each(newNames(count), async (name) => leases.push(await locks.acquire(name, LONG))),
        end: () => each(leases, (lease) => lease.release()),
      };
    },
  },
  {
    what: "names: listing all",
    async prepare({ locks }, count) {
      const prefix = `${newName()}:`;
      const leases = await takeAll(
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
        end: () => each(leases, (lease) => lease.release()),
      };
    },
  },
  waiters("waiters: 10 s without a change", (_, watchedMs) => sleep(watchedMs)),
  waiters("waiters: all give up at once", (giveUp) => giveUp()),
  {
    what: "holders: permits of one semaphore",
    async prepare({ locks }, count) {
      const semaphore = locks.semaphore(newName(), { permits: count });
      const leases: Lease[] = [];
      return {
        run: () => each(Array(count).fill(0), async () => leases.push(await semaphore.acquire(LONG))),
        end: () => each(leases, (lease) => lease.release()),
      };
    },
  },
  {
    what: "leases: 10 s of renewing 30 s each",
    async prepare({ locks }, count, watchedMs = WATCHED_MS) {
      const leases = await takeAll(locks, newNames(count), { ttlMs: 30_000, renew: true });
      return { run: () => sleep(watchedMs), end: () => each(leases, (lease) => lease.release()) };
    },
  },
  {
    what: "jobs: one run each",
    async prepare({ store }, count) {
      const cron = createCron({ store });
      const run = (job: string) => cron.run({ job, occurrence: "once" }, () => "done");
      return { run: () => each(newNames(count), run) };
    },
  },
];

/** Waiters for one lock, sharing one client. */
function waiters(
  what: string,
  run: (giveUp: () => Promise<unknown>, watchedMs: number) => Promise<unknown>,
): Work {
  return {
    what,
    async prepare(client, count, watchedMs = WATCHED_MS) {
      const { locks } = client;
      const name = newName();
      const holder = await locks.acquire(name, LONG);
      const callers: AbortController[] = [];
      const waits = await queueUp(client, count, () => {
        const caller = new AbortController();
        callers.push(caller);
        return locks.acquire(name, { ...LONG, signal: caller.signal }).catch(() => {});
      });
      const giveUp = () => {
        for (const caller of callers) caller.abort();
        return Promise.all(waits);
      };
      return {
        run: () => run(giveUp, watchedMs),
        async end() {
          await giveUp();
          while ((await locks.inspect(name)).waiting > 0) await sleep(20);
          await holder.release();
        },
      };
    },
  };
}

export const newNames = (count: number): string[] => Array.from({ length: count }, newName);

async function takeAll(locks: Locks, names: readonly string[], options = {}): Promise<Lease[]> {
  const leases: Lease[] = [];
  await each(names, async (name) => leases.push(await locks.acquire(name, { ...LONG, ...options })));
  return leases;
}

async function each<T>(items: readonly T[], work: (item: T) => Promise<unknown>): Promise<void> {
  const rest = items.values();
  const worker = async () => {
    for (const item of rest) await work(item);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
}
