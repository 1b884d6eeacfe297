import { setTimeout as sleep } from "node:timers/promises";
import { type Bench, compare, newMark, newName, timed } from "../bench.ts";
import type { Held, Peer } from "../peers/peer.ts";

const TTL_MS = 3000;
/** After this long, the lock is treated as never acquired. */
const LIMIT_MS = 6000;

/** Measures the time to acquire a lock when the first request executes but its response is lost. */
export async function lostReply(bench: Bench, rttMs: number, peers: readonly Peer[]): Promise<void> {
  const { call } = bench.network;
  await compare(bench, "first reply lost, TTL 3 s", { rttMs }, peers, async ([client], add, peer) => {
    await (await client.acquire(newName(), TTL_MS, newMark())).release();
    const mark = newMark();
    await (peer.tcp ? call("loseNextTcpReply") : call("loseReplyTo", mark));
    let held: Held | undefined;
    const granted = timed(async () => {
      held = await client.acquire(newName(), TTL_MS, mark);
    });
    // Ignore errors after the time limit, including those from closed connections.
    granted.catch(() => {});
    add("granted after", "ms", await Promise.race([granted, sleep(LIMIT_MS, Number.POSITIVE_INFINITY)]));
    await held?.release();
  });
}

const SILENT_TTL_MS = 1000;
/** How long after the lease expires to wait for a loss report. */
const PATIENCE_MS = 4000;

/** Measures when, if ever, a library reports a lost lease after the server stops responding to renewals. */
export async function silentServer(bench: Bench, rttMs: number, peers: readonly Peer[]): Promise<void> {
  const { network } = bench;
  await compare(bench, "silent server, TTL 1 s", { rttMs }, peers, async ([{ keep, leftMs }], add, peer) => {
    if (!keep || !leftMs) return add("told after the expiry", "ms", Number.POSITIVE_INFINITY);
    const told = Promise.withResolvers<number>();
    const name = newName();
    try {
      await keep(name, SILENT_TTL_MS, () => told.resolve(performance.now()));
      // Read without latency: half a round trip would make the expiry look later than it is.
      await network.call("setRtt", 0);
      const left = await leftMs(name);
      const expiresAt = performance.now() + left;
      if (left <= 0) throw new Error(`${peer.name}: the lease expired before the server stopped answering`);
      await network.call("setRtt", rttMs);
      await network.call("silence");
      const toldAt = await Promise.race([
        told.promise,
        sleep(expiresAt + PATIENCE_MS - performance.now(), Number.POSITIVE_INFINITY),
      ]);
      add("told after the expiry", "ms", toldAt - expiresAt);
    } finally {
      await network.call("heal");
    }
  });
}
