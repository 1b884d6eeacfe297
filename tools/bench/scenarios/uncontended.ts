import { Redis } from "ioredis";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { type Bench, begin, compare, newMark, newName, quantile, timed } from "../bench.ts";
import type { Peer } from "../peers/peer.ts";

/** Acquires and releases a name without contention. */
export async function uncontended(
  bench: Bench,
  rttMs: number,
  peers: readonly Peer[],
  pairs: number,
): Promise<void> {
  const { network } = bench;
  await compare(bench, "uncontended pair", { rttMs }, peers, async ([client], add, peer) => {
    const name = newName();
    const pair = async () => (await client.acquire(name, 10_000, newMark())).release();
    // Warm-up, to open connections, load scripts and compile code.
    for (let i = 0; i < pairs / 2; i++) await pair();
    const sentBefore = client.sent();
    await network.call("resetMeter");
    const times: number[] = [];
    for (let i = 0; i < pairs; i++) times.push(await timed(pair));
    const { requests, billedCommands } = await network.call("meter");
    add("requests", "requests", (peer.tcp ? client.sent() - sentBefore : requests) / pairs);
    add("billed", "commands", billedCommands / pairs);
    add("latency p50", "ms", quantile(times, 0.5));
  });
}

/** The time that the SDK adds to the two requests of a pair. Pairs alternate with plain requests of the same bytes. */
export async function overhead(bench: Bench, rttMs: number, pairs: number) {
  const { network, runs } = bench;
  await network.call("setRtt", rttMs);
  const { url, token } = network;
  const sent: { readonly url: string; readonly init: RequestInit }[] = [];
  const recording: typeof fetch = (input, init = {}) => {
    sent.push({ url: String(input), init });
    return fetch(input, init);
  };

  for (let run = 0; run < runs; run++) {
    const add = begin(bench, "overhead of the SDK", "holdfast", rttMs);
    const name = newName();
    const locks = createLocks({ store: restStore({ url, token }) });
    const recorded = createLocks({ store: restStore({ url, token, fetch: recording }) });
    const take = async (client: typeof locks) => {
      const lease = await client.acquire(name, { attemptId: newMark() });
      await lease.release();
      return lease.toJSON();
    };
    await take(locks);
    await take(recorded);
    sent.length = 0;
    const { attemptId, owner } = await take(recorded);

    /**
     * The same bytes on the wire. Only values that must differ between pairs are replaced, by ones of the same
     * length.
     */
    const bare = async () => {
      const [attempt, fresh] = [newMark(), newMark().slice(-owner.length)];
      for (const { url, init } of sent) {
        const body = String(init.body).replaceAll(attemptId, attempt).replaceAll(owner, fresh);
        await (await fetch(url, { ...init, body, signal: null })).text();
      }
    };
    const [sdk, hand]: [number[], number[]] = [[], []];
    const cpu = { sdk: 0, hand: 0 };
    const byHand = async () => {
      cpu.hand += await cpuMicros(async () => hand.push(await timed(bare)));
    };
    for (let i = 0; i < pairs; i++) {
      // The second one finds warmer caches, so they take turns.
      if (i % 2) await byHand();
      cpu.sdk += await cpuMicros(async () => sdk.push(await timed(() => take(locks))));
      if (!(i % 2)) await byHand();
    }
    add("pair, SDK p50", "ms", quantile(sdk, 0.5));
    add("pair, bare fetch p50", "ms", quantile(hand, 0.5));
    add("one bare request p50", "ms", quantile(hand, 0.5) / 2);
    add("SDK ÷ bare fetch", "×", quantile(sdk, 0.5) / quantile(hand, 0.5));
    add("client CPU, SDK ÷ bare fetch", "×", cpu.sdk / cpu.hand);
  }
  if (rttMs === 0 && network.tcpPort !== undefined) await overTcp(bench, network.tcpPort, pairs);
}

/** What the simplest lock would do on the server. */
const BARE_SCRIPT = `redis.call('TIME') redis.call('GET', KEYS[1])
return redis.call('SET', KEYS[1], ARGV[1], 'PX', 30000)`;
/** The runtime compiles code while it is new, which also costs CPU. */
const WARM_UP = 20;

/**
 * The client's CPU time for pairs over TCP. They alternate with two short scripts over the same connection, so that a
 * busy machine affects both.
 */
async function overTcp(bench: Bench, port: number, pairs: number) {
  const redis = new Redis(port);
  try {
    const digest = (await redis.script("LOAD", BARE_SCRIPT)) as string;
    const locks = createLocks({ store: ioredisStore(redis) });
    const name = newName();
    const pair = async () => (await locks.acquire(name)).release();
    const bare = async () => {
      for (let i = 0; i < 2; i++) await redis.evalsha(digest, 1, `bare:${name}`, newMark());
    };
    const spend = async (work: () => Promise<unknown>) =>
      (await cpuMicros(async () => {
        for (let i = 0; i < pairs; i++) await work();
      })) / pairs;
    for (let i = 0; i < WARM_UP; i++) for (const work of [pair, bare]) await spend(work);
    for (let run = 0; run < bench.runs; run++) {
      const add = begin(bench, "client CPU over TCP");
      const [sdk, hand] = [await spend(pair), await spend(bare)];
      add("pair", "µs", sdk);
      add("two bare scripts", "µs", hand);
      add("SDK ÷ bare scripts", "×", sdk / hand);
    }
  } finally {
    redis.disconnect();
  }
}

/** The CPU time of this process during the work, in microseconds. The server is another process. */
async function cpuMicros(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return user + system;
}
