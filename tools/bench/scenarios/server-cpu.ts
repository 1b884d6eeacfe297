import { Redis } from "ioredis";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { type Bench, beginMeasurement, newName, quantile } from "../benchmark-runner.ts";
import { createBookLock, type WithLock } from "../marketplace/redis-in-action-lock.ts";
import { commandTimeMicros } from "../redis-command-time.ts";

const BASELINE_PEER = "baseline lock";
/** The server reports wall time, so batches are short enough that most aren't interrupted by another process. */
const BATCH_SIZE = 10;

/** A release stores its attempt ID, so a frequently reused lock has a larger record. */
const NAME_GENERATORS: Readonly<Record<string, () => string>> = {
  "new name": newName,
  "reused name": () => "bench:same",
};

/** Measures server time for an uncontended acquire and release, using INFO commandstats. Requires redis-server. */
export async function serverCpu(bench: Bench, batches: number): Promise<void> {
  const server = bench.network.redis;
  if (!server) return;
  using stack = new DisposableStack();
  const redis = stack.adopt(new Redis({ port: server.port, host: "127.0.0.1" }), (client) =>
    client.disconnect(),
  );
  const locks = createLocks({ store: ioredisStore(redis) });
  const peers: Readonly<Record<string, WithLock>> = {
    [BASELINE_PEER]: await createBookLock(redis),
    "holdfast, mutex": (name, fn) => locks.request(name, fn),
    "holdfast, semaphore": (name, fn) => locks.semaphore(`${name}:permits`, { permits: 3 }).request(fn),
  };

  async function microsPerCycle(peer: string, withLock: WithLock, chooseName: () => string): Promise<number> {
    // A script's time includes its commands, so don't count Holdfast's SET twice.
    const commands = peer === BASELINE_PEER ? ["set", "evalsha"] : ["evalsha"];
    const before = await commandTimeMicros(redis, commands);
    for (let i = 0; i < BATCH_SIZE; i++) await withLock(chooseName(), async () => {});
    return ((await commandTimeMicros(redis, commands)) - before) / BATCH_SIZE;
  }

  for (let run = 0; run < bench.runs; run++)
    for (const [title, chooseName] of Object.entries(NAME_GENERATORS)) {
      const samples = new Map(Object.keys(peers).map((peer) => [peer, [] as number[]]));
      for (let batch = 0; batch < batches; batch++)
        for (const [peer, withLock] of Object.entries(peers))
          samples.get(peer)?.push(await microsPerCycle(peer, withLock, chooseName));
      const median = (peer: string) => quantile(samples.get(peer) ?? [], 0.5);
      for (const peer of samples.keys()) {
        const add = beginMeasurement(bench, "Redis CPU time per uncontended acquire and release", peer);
        add(title, "µs", median(peer));
        add(`${title} vs. baseline`, "ratio", median(peer) / median(BASELINE_PEER));
      }
    }
}
