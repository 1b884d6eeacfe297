import { setTimeout as sleep } from "node:timers/promises";
import type { Activity, ClientsFigures } from "./clients-host.ts";
import { MB, type MemoryTrend, megabytes } from "./memory-trends.ts";
import type { Processes } from "./processes.ts";

/** What a run is judged by. */
export interface Findings {
  readonly trends: readonly MemoryTrend[];
  /** The heap of the service's isolate, in bytes: in the first sample under load, and at rest. */
  readonly serviceHeap: { readonly early: number | undefined; readonly atRest: number | undefined };
  readonly rest: Awaited<ReturnType<typeof comeToRest>>;
  /** Two holders at once, or a fencing token that did not increase. */
  readonly violations: readonly string[];
  readonly clients: readonly Pick<ClientsFigures, "unexpected" | "errors" | "taken">[];
  readonly cycles: number;
}

/** How much the service's heap may grow for good: compiled code and bounded caches. */
const SERVICE_HEAP_LIMIT = 3 * MB;

/** Describes each problem; empty if there is none. */
export function problems(findings: Findings): string[] {
  const { trends, serviceHeap, rest, violations, clients, cycles } = findings;
  const found: string[] = [];
  if (cycles === 0) found.push("no cycle has finished");
  if (violations.length > 0)
    found.push(`${violations.length} violations of mutual exclusion`, ...violations.slice(0, 5));
  const unexpected = clients.reduce((sum, { errors }) => sum + (errors.unexpected ?? 0), 0);
  if (unexpected > 0)
    found.push(
      `${unexpected} cycles failed and no fault explains it`,
      ...clients.flatMap((process) => process.unexpected),
    );
  const taken = clients.flatMap((process) => process.taken);
  if (taken.length > 0)
    found.push(`${taken.length} leases were reported as taken: ${taken.slice(0, 5).join(", ")}`);
  for (const { process, metric, slope, margin, counts, verdict } of trends)
    if (verdict === "growing" && counts)
      found.push(`${process}: ${metric} grows by ${megabytes(slope)} ± ${megabytes(margin)} MB an hour`);
  const { early, atRest } = serviceHeap;
  if (early !== undefined && atRest !== undefined && atRest > early + SERVICE_HEAP_LIMIT)
    found.push(`the service's heap is ${megabytes(atRest - early)} MB larger at rest than at the start`);

  if (rest.unfinished.length > 0) found.push(`cycles that did not finish: ${rest.unfinished.join(", ")}`);
  for (const [process, { timers, resources }] of Object.entries(rest.active))
    found.push(`${process} is still active: ${timers} timers, ${JSON.stringify(resources)}`);
  if (rest.streams > 0) found.push(`${rest.streams} event streams are still open`);
  if (rest.ttls.tooLong.length > 0)
    found.push(`keys without a TTL, or with too long a one: ${rest.ttls.tooLong.join(", ")}`);
  if (rest.keysLeft !== undefined && rest.keysLeft > 0)
    found.push(`${rest.keysLeft} keys are left after the longest TTL`);
  return found;
}

/** Every cycle has timed out long before. */
const CYCLES_TIMEOUT_MS = 60_000;
/** The longest lease, its claim and retries, and the time that `fetch` keeps unused sockets. */
const IDLE_TIMEOUT_MS = 45_000;
/**
 * The longest TTL that a key may have: the queue of a lease of 10 s is kept for 120 s, and both are in a record that
 * lasts 60 s longer each.
 */
export const MAX_TTL_MS = 250_000;
/** How long the engine may take to delete an expired key. */
const EXPIRY_DELAY_MS = 10_000;
const POLL_MS = 250;

/** Stops all clients, and waits until they are idle; with `drain`, also until the last key has expired. */
export async function comeToRest(
  { clients, gateway }: Processes,
  { drain, history }: { readonly drain: boolean; readonly history: boolean },
  signal: AbortSignal,
) {
  const hosts = [...clients];
  await gateway.call("stopFaults");
  const unfinished = await Promise.all(hosts.map(([, host]) => host.call("stop", CYCLES_TIMEOUT_MS)));
  const stopped = performance.now();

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
  const idleAfterMs = performance.now() - stopped;

  // The history is kept for days, so with it only keys without any TTL are found.
  const ttls = await gateway.call("keyTtls", history ? Number.MAX_SAFE_INTEGER : MAX_TTL_MS);
  const isOver = ({ keys }: { readonly keys: number }) => keys === 0;
  const emptied =
    drain && ttls.tooLong.length === 0
      ? await poll(
          () => gateway.call("keyTtls", MAX_TTL_MS),
          isOver,
          ttls.longestMs + EXPIRY_DELAY_MS,
          signal,
        )
      : undefined;
  return {
    /** The kinds of the cycles that still ran a minute later. */
    unfinished: unfinished.flat(),
    ...remaining,
    idleAfterMs,
    ttls,
    /** Keys left after the longest TTL, and when that was; undefined if the run did not wait for it. */
    keysLeft: emptied?.keys,
    emptyAfterMs: emptied && performance.now() - stopped,
  };
}

function isActive({ timers, resources }: Activity): boolean {
  return timers > 0 || Object.keys(resources).length > 0;
}

/** Reads until `done` or the timeout. Answers what it read last. */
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
