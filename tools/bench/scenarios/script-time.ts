import { Redis } from "ioredis";
import {
  createLocks,
  type Locks,
  type LockVerbs,
  type Script,
  type Store,
} from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { type Bench, begin, newMark, newName, quantile } from "../bench.ts";
import { microsIn } from "../command-stats.ts";

/** Each is requested with its whole capacity, so that there is one holder and all others wait. */
const KINDS: Record<string, (locks: Locks, name: string) => Verbs> = {
  mutex: (locks, name) => ({
    acquire: (options) => locks.acquire(name, options),
    tryAcquire: (options) => locks.tryAcquire(name, options),
  }),
  write: (locks, name) => locks.readWrite(name).write,
  semaphore: (locks, name) => locks.semaphore(name, { permits: 1 }),
};
type Verbs = Pick<LockVerbs, "acquire" | "tryAcquire">;

const HOUR_MS = 3_600_000;
const LONG = { ttlMs: HOUR_MS, waitMs: HOUR_MS, claimMs: 60_000 } as const;

/** The server's time for each script in microseconds, by queue length. Needs redis-server. */
export async function scriptTime(bench: Bench, queues: readonly number[], rounds: number): Promise<void> {
  const { redis } = bench.network;
  if (!redis) return;
  await using scripts = await startScriptBench(redis.port);
  const locks = createLocks({ store: scripts.store });
  for (const [kind, verbsOf] of Object.entries(KINDS))
    for (const length of queues) {
      const add = begin(bench, "µs per script (p50)", `${kind}, ${length} waiters`);
      const name = newName();
      const verbs = verbsOf(locks, name);
      let holder = await verbs.acquire(LONG);
      const { marks, queue, lookIn, leave } = await queueUp(scripts, verbs, length);
      const some = () => Math.floor(Math.random() * marks.length);
      /** Each step that adds a waiter is followed by one that removes a waiter, so that the queue keeps its length. */
      const steps: readonly [title: string, step: () => Promise<unknown>][] = [
        ["acquire: queue", queue],
        ["release: leave the queue", () => leave(marks.splice(some(), 1)[0] as string)],
        ["acquire: look in", () => lookIn(marks[some()] as string)],
        ["acquire: try", () => verbs.tryAcquire()],
        ["extend", () => holder.extend()],
        ["release: hand over", () => holder.release()],
        [
          "acquire: learn of the grant",
          async () => {
            holder = await verbs.acquire({ ...LONG, attemptId: marks.shift() as string });
          },
        ],
        ["acquire: queue", queue],
        ["inspect", () => locks.inspect(name)],
      ];
      const micros = new Map<string, number[]>();
      for (let round = 0; round < rounds; round++)
        for (const [title, step] of steps)
          micros.set(title, [...(micros.get(title) ?? []), await scripts.microsOf(step)]);
      for (const [title, values] of micros) add(title, "µs p50", quantile(values, 0.5));
    }
  for (const length of queues) await measureReaders(bench, scripts, length);
}

/** The slowest script: a release that grants the lock to as many readers as one script may. */
async function measureReaders(bench: Bench, scripts: ScriptBench, length: number): Promise<void> {
  const locks = createLocks({ store: scripts.store });
  const { read, write } = locks.readWrite(newName());
  const writer = await write.acquire(LONG);
  await queueUp(scripts, read, length);
  const add = begin(bench, "readers behind a writer", `${length} waiters`);
  add("release of the writer", "µs", await scripts.microsOf(() => writer.release()));
}

interface ScriptCall {
  readonly script: Script;
  readonly keys: readonly string[];
  readonly args: readonly string[];
}

type ScriptBench = Awaited<ReturnType<typeof startScriptBench>>;

/** Runs scripts directly on a redis-server, and reads the time of each from the server. */
async function startScriptBench(port: number) {
  const redis = new Redis({ port, host: "127.0.0.1" });
  const { run } = ioredisStore(redis);
  let watched = Promise.withResolvers<ScriptCall>();

  /** Executes the SDK's commands. It cannot stream. */
  const store: Store = {
    async run(script, keys, args, options) {
      const reply = await run(script, keys, args, options);
      watched.resolve({ script, keys, args });
      return reply;
    },
  };
  return {
    store,
    /** Resolves with the SDK's next call, after it was answered. */
    nextCall() {
      watched = Promise.withResolvers();
      return watched.promise;
    },
    /** The server's time in scripts during `work`, in microseconds. */
    async microsOf(work: () => Promise<unknown>) {
      const before = await microsIn(redis, ["evalsha"]);
      await work();
      return (await microsIn(redis, ["evalsha"])) - before;
    },
    async [Symbol.asyncDispose]() {
      await redis.quit();
    },
  };
}

const AT_ONCE = 500;

/**
 * Creates waiters that exist only on the server: no client waits. It records the two calls of a real one, joining the
 * queue and withdrawing, and the others repeat them with their own ids.
 */
async function queueUp({ nextCall, store }: ScriptBench, verbs: Verbs, waiters: number) {
  const mark = newMark();
  const giveUp = new AbortController();
  const queued = nextCall();
  const waiting = verbs.acquire({ ...LONG, attemptId: mark, signal: giveUp.signal });
  const queueCall = await queued;
  const left = nextCall();
  giveUp.abort();
  await waiting.catch(() => {});
  const leaveCall = await left;

  const as = ({ script, keys, args }: ScriptCall, other: string) =>
    store.run(
      script,
      keys,
      args.map((arg) => arg.replaceAll(mark, other)),
    );
  const marks: string[] = [];
  const queue = () => {
    const other = newMark();
    marks.push(other);
    return as(queueCall, other);
  };
  while (marks.length < waiters)
    await Promise.all(Array.from({ length: Math.min(AT_ONCE, waiters - marks.length) }, queue));
  return {
    /** In order. */
    marks,
    /** Adds one at the end. */
    queue,
    /** Sends its heartbeat. */
    lookIn: (other: string) => as(queueCall, other),
    leave: (other: string) => as(leaveCall, other),
  };
}
