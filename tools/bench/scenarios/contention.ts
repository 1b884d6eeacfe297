import { setTimeout as sleep } from "node:timers/promises";
import {
  type Bench,
  comparePeers,
  MARKER_PATTERN,
  measureMs,
  newMarker,
  newName,
  quantile,
} from "../benchmark-runner.ts";
import type { Peer, PeerClient } from "../peers/lock-library-interface.ts";
import type { Network } from "../start-simulated-network.ts";

export interface ContentionScenario {
  readonly waiters: number;
  readonly holdMs: number;
  /** Time between arrivals; 0 if all arrive at once. */
  readonly spacingMs: number;
  /** Whether waiters share one client, as in a single process, or have one each, as on separate machines. */
  readonly clients: "one" | "each";
}

function title({ waiters, holdMs, spacingMs, clients }: ContentionScenario): string {
  const arrivals = spacingMs === 0 ? "burst" : `every ${spacingMs} ms`;
  return `${waiters} × ${holdMs} ms, ${arrivals}, ${clients === "one" ? "one client" : `${waiters} clients`}`;
}

/** Measures request count, handover speed, and ordering when many waiters contend for one lock. */
export async function contention(
  bench: Bench,
  rttMs: number,
  scenario: ContentionScenario,
  peers: readonly Peer[],
): Promise<void> {
  const { network } = bench;
  const count = scenario.clients === "one" ? 1 : scenario.waiters;
  await comparePeers(bench, title(scenario), { rttMs, count }, peers, async (clients, add, peer) => {
    // Warm up: open connections and load scripts.
    for (const client of clients) await (await client.acquire(newName(), 5000, newMarker())).release();
    const baselineMs = await baselineRoundTripMs(network);
    const markers = Array.from({ length: scenario.waiters }, newMarker);
    const commandCount = () => clients.reduce((sum, client) => sum + client.commandCount(), 0);
    const commandsBefore = commandCount();
    await network.call("resetMeter");
    await network.call("watchArrivals", MARKER_PATTERN);
    const result = await contend(clients, newName(), markers, scenario);
    const { requests, billedCommands } = await network.call("meter");
    const arrivals = await network.call("arrivals");
    await network.call("heal");

    const grants = result.granted.length;
    // On one TCP connection, commands arrive in the order they were sent.
    const arrivalOrder = arrivals.length === grants ? arrivals : markers;
    add("requests per grant", "requests", (peer.tcp ? commandCount() - commandsBefore : requests) / grants);
    add("billed per grant", "commands", billedCommands / grants);
    add("round trips per handover", "×", result.gapMs / baselineMs);
    add("order inversions", "%", inversionPercent(arrivalOrder, result.granted));
    add("overlaps", "count", result.overlaps);
  });
}

/** The median latency of a no-op request. */
async function baselineRoundTripMs({ url, token }: Network): Promise<number> {
  const ping = { method: "POST", headers: { authorization: `Bearer ${token}` }, body: '["PING"]' };
  const times: number[] = [];
  for (let i = 0; i < 7; i++) times.push(await measureMs(async () => (await fetch(url, ping)).text()));
  return quantile(times, 0.5);
}

/** Much longer than any hold, so that no lease expires. */
const TTL_MS = 10_000;

/**
 * Each waiter acquires the lock once, holds it for `holdMs`, and releases it. Waiters are spread evenly across clients.
 */
async function contend(
  clients: readonly PeerClient[],
  name: string,
  markers: readonly string[],
  { holdMs, spacingMs }: ContentionScenario,
) {
  const granted: string[] = [];
  const holds: { requestedAt: number; grantedAt: number; releasedAt: number }[] = [];
  let activeHolders = 0;
  let overlaps = 0;
  const startedAt = performance.now();

  await Promise.all(
    markers.map(async (marker, i) => {
      if (spacingMs > 0) await sleep(Math.max(0, startedAt + i * spacingMs - performance.now()));
      const client = clients[i % clients.length] as PeerClient;
      const requestedAt = performance.now();
      const held = await client.acquire(name, TTL_MS, marker);
      const hold = { requestedAt, grantedAt: performance.now(), releasedAt: 0 };
      granted.push(marker);
      holds.push(hold);
      if (activeHolders++ > 0) overlaps++;
      await sleep(holdMs);
      activeHolders--;
      hold.releasedAt = performance.now();
      await held.release();
    }),
  );

  const gaps = holds.flatMap((hold, i) => {
    const next = holds[i + 1];
    return next && next.requestedAt < hold.releasedAt ? [next.grantedAt - hold.releasedAt] : [];
  });
  return {
    /** The median time from sending a release to the next grant. `NaN` if nobody waited. */
    gapMs: quantile(gaps, 0.5),
    /** How often a client was granted the lock while another one held it. */
    overlaps,
    /** The waiters, in acquisition order. */
    granted,
  };
}

/** The percentage of waiter pairs that acquired the lock out of arrival order. */
export function inversionPercent(arrivalOrder: readonly string[], granted: readonly string[]): number {
  const positions = new Map(arrivalOrder.map((marker, i) => [marker, i]));
  let invertedPairs = 0;
  for (const [i, marker] of granted.entries())
    for (const later of granted.slice(i + 1))
      if ((positions.get(later) ?? 0) < (positions.get(marker) ?? 0)) invertedPairs++;
  return (100 * invertedPairs) / ((granted.length * (granted.length - 1)) / 2);
}
