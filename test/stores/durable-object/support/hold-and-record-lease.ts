import type { Locks } from "../../../../packages/sdk/core/index.ts";

/** A lease as observed by its holder. Timestamps use the system clock, which Node and workerd share. */
export interface ObservedLease {
  readonly name: string;
  readonly permits: number;
  readonly fence: number;
  readonly askedAt: number;
  readonly from: number;
  readonly until: number;
  readonly outcome: string;
}

/** Pauses briefly to create contention. */
const pause = () => new Promise((resolve) => setTimeout(resolve, 3));

export async function hold(
  locks: Locks,
  name: string,
  permits: number,
  fn: () => Promise<unknown> = pause,
): Promise<ObservedLease> {
  const askedAt = Date.now();
  const options = { waitMs: 50_000, ttlMs: 50_000 };
  const lease = await (permits === 1
    ? locks.acquire(name, options)
    : locks.semaphore(name, { permits }).acquire(options));
  const from = Date.now();
  await fn();
  const until = Math.min(Date.now(), lease.expiresAt);
  return { name, permits, fence: lease.fence, askedAt, from, until, outcome: await lease.release() };
}
