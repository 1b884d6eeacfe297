import { Redis } from "ioredis";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { type Bench, begin, newName, quantile } from "../bench.ts";
import { microsIn } from "../command-stats.ts";
import { bookLock, type Locked } from "../marketplace/book-lock.ts";

const BOOK = "the book's lock";
/** The server reports wall time, so batches are short enough that most aren't interrupted by another process. */
const BATCH = 10;

/** A release stores its attempt ID, so a frequently reused lock has a larger record. */
const NAMES: Readonly<Record<string, () => string>> = {
  "a new name": newName,
  "the same name": () => "bench:same",
};

/** Measures server time for an uncontended acquire and release, using INFO commandstats. Requires redis-server. */
export async function serverCpu(bench: Bench, batches: number): Promise<void> {
  const server = bench.network.redis;
  if (!server) return;
  using stack = new DisposableStack();
  const redis = stack.adopt(new Redis({ port: server.port, host: "127.0.0.1" }), (it) => it.disconnect());
  const locks = createLocks({ store: ioredisStore(redis) });
  const peers: Readonly<Record<string, Locked>> = {
    [BOOK]: await bookLock(redis),
    "holdfast, mutex": (name, work) => locks.request(name, work),
    "holdfast, semaphore": (name, work) => locks.semaphore(`${name}:permits`, { permits: 3 }).request(work),
  };

  async function microsEach(peer: string, locked: Locked, chooseName: () => string): Promise<number> {
    // A script's time includes its commands, so don't count Holdfast's SET twice.
    const commands = peer === BOOK ? ["set", "evalsha"] : ["evalsha"];
    const before = await microsIn(redis, commands);
    for (let i = 0; i < BATCH; i++) await locked(chooseName(), async () => {});
    return ((await microsIn(redis, commands)) - before) / BATCH;
  }

  for (let run = 0; run < bench.runs; run++)
    for (const [title, chooseName] of Object.entries(NAMES)) {
      const samples = new Map(Object.keys(peers).map((peer) => [peer, [] as number[]]));
      for (let batch = 0; batch < batches; batch++)
        for (const [peer, locked] of Object.entries(peers))
          samples.get(peer)?.push(await microsEach(peer, locked, chooseName));
      const median = (peer: string) => quantile(samples.get(peer) ?? [], 0.5);
      for (const peer of samples.keys()) {
        const add = begin(bench, "the server's CPU for a free lock, taken and released", peer);
        add(title, "µs", median(peer));
        add(`${title} ÷ the book's`, "ratio", median(peer) / median(BOOK));
      }
    }
}
