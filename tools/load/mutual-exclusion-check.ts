import { setTimeout as sleep } from "node:timers/promises";
import { checkHistory, type HistoryEvent } from "../../packages/dev/testing/history/index.ts";
import type { Leadership, Lease } from "../../packages/sdk/core/index.ts";
import { randomBetween } from "./lock-cycle-runner.ts";

/** A period in which a holder relied on its lease. Timestamps come from {@link sharedNow}. */
export interface Hold {
  readonly name: string;
  /** The lock's total capacity, of which this hold used `weight`. */
  readonly capacity: number;
  readonly weight: number;
  readonly fence: number;
  /** When the cycle started, before it requested the lock. */
  readonly askedAt: number;
  readonly from: number;
  readonly to: number;
}

/** A lock's capacity and how much of it a lease uses. */
interface LockShare {
  readonly capacity: number;
  readonly weight: number;
}

export const EXCLUSIVE: LockShare = { capacity: 1, weight: 1 };

/** Reads a millisecond clock shared by all processes on this machine. */
export function sharedNow(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/** Records the holds of one cycle. */
export class HoldRecorder {
  readonly #recorded: Hold[];
  readonly #askedAt: number = sharedNow();

  /** @param recorded - The array to append holds to. */
  constructor(recorded: Hold[]) {
    this.#recorded = recorded;
  }

  add(hold: Omit<Hold, "askedAt">): void {
    this.#recorded.push({ askedAt: this.#askedAt, ...hold });
  }

  /** Simulates work for `durationMs` and records the hold. Call it right after acquiring, before releasing. */
  async work(lease: Lease, { capacity, weight }: LockShare, durationMs: number): Promise<void> {
    const from = sharedNow();
    if (lease.remainingMs() <= 0) return;
    await sleep(durationMs);
    // Read the clock first, so a process pause here makes the recorded hold too short rather than too long.
    const now = sharedNow();
    // If the lease expired during the sleep, the hold ended at expiration.
    const to = lease.remainingMs() > 0 ? now : now - Math.max(0, Date.now() - lease.expiresAt);
    const { fences } = lease.handOver();
    for (const [i, name] of lease.names.entries())
      this.add({ name, capacity, weight, fence: fences?.[i] ?? lease.fence, from, to });
  }

  /** Like `work`, for an elected leader. */
  async lead(name: string, leadership: Leadership, durationMs: number): Promise<void> {
    const from = sharedNow();
    const remainingMs = leadership.remainingMs();
    if (remainingMs <= 0) return;
    await sleep(durationMs);
    const now = sharedNow();
    const to = leadership.remainingMs() > 0 ? now : Math.min(now, from + remainingMs);
    this.add({ name, ...EXCLUSIVE, fence: leadership.fence, from, to });
  }

  /** Holds a lease briefly, then releases it. */
  async hold(acquiring: Promise<Lease | null>, share = EXCLUSIVE, maxMs = 120): Promise<void> {
    const lease = await acquiring;
    if (!lease) return;
    await this.work(lease, share, randomBetween(0, maxMs));
    await lease.release();
  }
}

/** Checks all processes' holds for exceeded capacity and fencing tokens that didn't increase. */
export function findViolations(holds: readonly Hold[]): string[] {
  const events = holds.flatMap(({ name, capacity, weight, fence, askedAt, from, to }): HistoryEvent[] => {
    const op = `${name} ${fence}`;
    return [
      { type: "invoked", at: askedAt, op, client: op, names: [name], capacity, weight },
      { type: "granted", at: from, op, fences: [fence], until: to },
    ];
  });
  events.sort((a, b) => a.at - b.at);
  return checkHistory(events, { checks: ["exclusion", "fences"] }).map(({ text }) => text);
}
