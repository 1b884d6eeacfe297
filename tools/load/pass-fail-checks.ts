import { setTimeout as sleep } from "node:timers/promises";
import type { Activity, ClientsStats } from "./clients-process-main.ts";
import { formatMegabytes, MB, type MemoryTrend } from "./memory-trends.ts";
import type { Processes } from "./start-processes.ts";

/** The measurements that determine whether a run passes. */
export interface Findings {
  readonly trends: readonly MemoryTrend[];
  /** The service's heap size in bytes, at the first sample under load and once idle. */
  readonly serviceHeap: { readonly early: number | undefined; readonly atRest: number | undefined };
  readonly rest: Awaited<ReturnType<typeof stopAndWaitForIdle>>;
  /** Overlapping holders, or fencing tokens that didn't increase. */
  readonly violations: readonly string[];
  readonly clients: readonly Pick<ClientsStats, "unexpected" | "errors" | "taken">[];
  readonly cycles: number;
}

/** Allowed permanent growth of the service's heap, for compiled code and bounded caches. */
const SERVICE_HEAP_LIMIT = 3 * MB;

export function findProblems(findings: Findings): string[] {
  const { trends, serviceHeap, rest, violations, clients, cycles } = findings;
  const messages: string[] = [];
  if (cycles === 0) messages.push("no cycle has finished");
  if (violations.length > 0)
    messages.push(`${violations.length} violations of mutual exclusion`, ...violations.slice(0, 5));
  const unexpected = clients.reduce((sum, { errors }) => sum + (errors.unexpected ?? 0), 0);
  if (unexpected > 0)
    messages.push(
      `${unexpected} cycles failed and no fault explains it`,
      ...clients.flatMap((process) => process.unexpected),
    );
  const taken = clients.flatMap((process) => process.taken);
  if (taken.length > 0)
    messages.push(`${taken.length} leases were reported as taken: ${taken.slice(0, 5).join(", ")}`);
  for (const { process, metric, slope, margin, counts, verdict } of trends)
    if (verdict === "growing" && counts)
      messages.push(
        `${process}: ${metric} grows by ${formatMegabytes(slope)} ± ${formatMegabytes(margin)} MB an hour`,
      );
  const { early, atRest } = serviceHeap;
  if (early !== undefined && atRest !== undefined && atRest > early + SERVICE_HEAP_LIMIT)
    messages.push(
      `the service's heap is ${formatMegabytes(atRest - early)} MB larger at rest than at the start`,
    );

  if (rest.unfinished.length > 0) messages.push(`cycles that did not finish: ${rest.unfinished.join(", ")}`);
  for (const [process, { timers, resources }] of Object.entries(rest.active))
    messages.push(`${process} is still active: ${timers} timers, ${JSON.stringify(resources)}`);
  if (rest.streams > 0) messages.push(`${rest.streams} event streams are still open`);
  if (rest.ttls.tooLong.length > 0)
    messages.push(`keys without a TTL, or with too long a one: ${rest.ttls.tooLong.join(", ")}`);
  if (rest.keysLeft !== undefined && rest.keysLeft > 0)
    messages.push(`${rest.keysLeft} keys are left after the longest TTL`);
  return messages;
}

/** Far longer than any cycle's own timeout. */
const CYCLES_TIMEOUT_MS = 60_000;
/** Covers the longest lease, its claim window and retries, and `fetch`'s idle socket timeout. */
const IDLE_TIMEOUT_MS = 45_000;
/**
 * The longest TTL allowed on a key: the sum of a 10 s lease, `QUEUE_MS` (120 s), `MEMORY_MS` (60 s), and `SLACK_MS`
 * (60 s) from `ttl.lua`. This is a loose upper bound, because the queue's 120 s overlap the lease and
 * `MEMORY_MS` instead of adding to them.
 */
export const MAX_TTL_MS = 250_000;
/** How long the engine may take to delete an expired key. */
const EXPIRY_DELAY_MS = 10_000;
const POLL_MS = 250;

/** Stops all clients and waits until they're idle. With `drain`, also waits for every key to expire. */
export async function stopAndWaitForIdle(
  { clients, gateway }: Processes,
  { drain, history }: { readonly drain: boolean; readonly history: boolean },
  signal: AbortSignal,
) {
  const hosts = [...clients];
  await gateway.call("stopFaults");
  const unfinished = await Promise.all(hosts.map(([, host]) => host.call("stop", CYCLES_TIMEOUT_MS)));
  const stoppedAt = performance.now();

  const remaining = await poll(
    async () => {
      const activities = await Promise.all(
        hosts.map(async ([name, host]) => [name, await host.call("activity")] as const),
      );
      const { streams } = await gateway.call("engine");
      return { active: Object.fromEntries(activities.filter(([, activity]) => isActive(activity))), streams };
    },
    ({ active, streams }) => Object.keys(active).length + streams === 0,
    IDLE_TIMEOUT_MS,
    signal,
  );
  const idleAfterMs = performance.now() - stoppedAt;

  // History is kept for days, so when it's enabled, only flag keys with no TTL.
  const ttls = await gateway.call("keyTtls", history ? Number.MAX_SAFE_INTEGER : MAX_TTL_MS);
  const isEmpty = ({ keys }: { readonly keys: number }) => keys === 0;
  const afterDrain =
    drain && ttls.tooLong.length === 0
      ? await poll(
          () => gateway.call("keyTtls", MAX_TTL_MS),
          isEmpty,
          ttls.longestMs + EXPIRY_DELAY_MS,
          signal,
        )
      : undefined;
  return {
    /** Kinds of cycles still running a minute after the stop. */
    unfinished: unfinished.flat(),
    ...remaining,
    idleAfterMs,
    ttls,
    /** Keys remaining after the longest TTL. This and `emptyAfterMs` are undefined if the run didn't wait. */
    keysLeft: afterDrain?.keys,
    emptyAfterMs: afterDrain && performance.now() - stoppedAt,
  };
}

function isActive({ timers, resources }: Activity): boolean {
  return timers > 0 || Object.keys(resources).length > 0;
}

/** Polls until `done` or the timeout, and returns the last value. */
async function poll<T>(
  read: () => Promise<T>,
  done: (value: T) => boolean,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const value = await read();
    if (done(value) || performance.now() >= deadline) return value;
    await sleep(POLL_MS, undefined, { signal });
  }
}
