import { setTimeout as sleep } from "node:timers/promises";
import { type Bench, comparePeers, measureMs, newMarker, newName } from "../benchmark-runner.ts";
import type { HeldLock, Peer } from "../peers/lock-library-interface.ts";

const TTL_MS = 3000;
/** After this long, the lock is treated as never acquired. */
const ACQUIRE_TIMEOUT_MS = 6000;

/** Measures the time to acquire a lock when the first request executes but its response is lost. */
export async function lostReply(bench: Bench, rttMs: number, peers: readonly Peer[]): Promise<void> {
  const { call } = bench.network;
  await comparePeers(bench, "first reply lost, TTL 3 s", { rttMs }, peers, async ([client], add, peer) => {
    await (await client.acquire(newName(), TTL_MS, newMarker())).release();
    const marker = newMarker();
    await (peer.tcp ? call("loseNextTcpReply") : call("loseReplyTo", marker));
    let held: HeldLock | undefined;
    const granted = measureMs(async () => {
      held = await client.acquire(newName(), TTL_MS, marker);
    });
    // Ignore errors after the time limit, including those from closed connections.
    granted.catch(() => {});
    add(
      "granted after",
      "ms",
      await Promise.race([granted, sleep(ACQUIRE_TIMEOUT_MS, Number.POSITIVE_INFINITY)]),
    );
    await held?.release();
  });
}

const SILENT_TTL_MS = 1000;
/** How long after the lease expires to wait for a loss report. */
const LOSS_REPORT_TIMEOUT_MS = 4000;

/** Measures when, if ever, a library reports a lost lease after the server stops responding to renewals. */
export async function silentServer(bench: Bench, rttMs: number, peers: readonly Peer[]): Promise<void> {
  const { network } = bench;
  await comparePeers(
    bench,
    "unresponsive server, TTL 1 s",
    { rttMs },
    peers,
    async ([{ holdAndRenew, remainingMs }], add, peer) => {
      if (!holdAndRenew || !remainingMs)
        return add("loss reported, relative to expiration", "ms", Number.POSITIVE_INFINITY);
      const lossReported = Promise.withResolvers<number>();
      const name = newName();
      try {
        await holdAndRenew(name, SILENT_TTL_MS, () => lossReported.resolve(performance.now()));
        // Read without latency: half a round trip would make the expiry look later than it is.
        await network.call("setRtt", 0);
        const ttlLeftMs = await remainingMs(name);
        const expiresAt = performance.now() + ttlLeftMs;
        if (ttlLeftMs <= 0)
          throw new Error(`${peer.name}: the lease expired before the server stopped answering`);
        await network.call("setRtt", rttMs);
        await network.call("silence");
        const reportedAt = await Promise.race([
          lossReported.promise,
          sleep(expiresAt + LOSS_REPORT_TIMEOUT_MS - performance.now(), Number.POSITIVE_INFINITY),
        ]);
        add("loss reported, relative to expiration", "ms", reportedAt - expiresAt);
      } finally {
        await network.call("heal");
      }
    },
  );
}
