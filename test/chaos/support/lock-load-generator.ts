import { setTimeout as sleep } from "node:timers/promises";
import { expect, vi } from "vitest";
import {
  type AcquireOptions,
  HoldfastError,
  type Lease,
  type Locks,
} from "../../../packages/sdk/core/index.ts";

/** A period when a client relied on a lease. All processes share the machine's clock. */
interface Hold {
  readonly fence: number;
  readonly from: number;
  readonly until: number;
}

/** Records when one lock's holders relied on their leases. */
export class HoldRecorder {
  readonly all: Hold[] = [];

  /** Records the period while `fn` runs, capped at the lease's expiration. */
  async during<T>(lease: Lease, fn: () => Promise<T>): Promise<T> {
    const from = Date.now();
    try {
      return await fn();
    } finally {
      this.all.push({ fence: lease.fence, from, until: Math.min(Date.now(), lease.expiresAt) });
    }
  }

  /** Expects one holder at a time, and increasing fencing tokens. */
  expectExclusive(): void {
    const chronological = this.all.toSorted((a, b) => a.from - b.from || a.until - b.until);
    expect(
      chronological.filter((hold, i) => chronological.slice(0, i).some(({ until }) => hold.from < until)),
    ).toEqual([]);
    const fences = chronological.map(({ fence }) => fence);
    expect(fences).toEqual([...new Set(fences)].sort((a, b) => a - b));
  }
}

/** Clients that repeatedly acquire a lock until stopped. */
export interface Load extends AsyncDisposable {
  readonly holds: HoldRecorder;
  /** All error codes, in order. */
  readonly failures: readonly string[];
  /** Resolves after this many more acquisitions. */
  more(grants: number): Promise<void>;
  /** Waits for all clients to finish. Rejects if any got a non-Holdfast error. */
  stop(): Promise<void>;
}

const WAIT_OPTIONS = { timeout: 15_000, interval: 2 };

/** @param fn - What each holder does. Defaults to a short sleep that creates contention. */
export function startLoad(
  clients: readonly { readonly locks: Locks }[],
  name: string,
  fn: (lease: Lease) => Promise<void> = () => sleep(2),
  options: AcquireOptions = {},
): Load {
  const holds = new HoldRecorder();
  const failures: string[] = [];
  let running = true;

  async function runClientLoop({ locks }: { readonly locks: Locks }): Promise<void> {
    while (running) {
      try {
        const lease = await locks.acquire(name, { waitMs: 15_000, ttlMs: 15_000, ...options });
        await holds.during(lease, () => fn(lease));
        await lease.release();
      } catch (error) {
        if (!(error instanceof HoldfastError)) throw error;
        failures.push(error.code);
      }
    }
  }

  const clientLoops = Promise.all(clients.map(runClientLoop));
  clientLoops.catch(() => {});
  const stop = async () => {
    running = false;
    await clientLoops;
  };
  return {
    holds,
    failures,
    async more(grants) {
      const targetCount = holds.all.length + grants;
      await vi.waitFor(() => expect(holds.all.length).toBeGreaterThanOrEqual(targetCount), WAIT_OPTIONS);
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}
