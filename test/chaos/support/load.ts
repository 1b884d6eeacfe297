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
export class Holds {
  readonly all: Hold[] = [];

  /** Records the period while `work` runs, capped at the lease's expiration. */
  async during<T>(lease: Lease, work: () => Promise<T>): Promise<T> {
    const from = Date.now();
    try {
      return await work();
    } finally {
      this.all.push({ fence: lease.fence, from, until: Math.min(Date.now(), lease.expiresAt) });
    }
  }

  /** Expects one holder at a time, and increasing fencing tokens. */
  expectExclusive(): void {
    const inTime = this.all.toSorted((a, b) => a.from - b.from || a.until - b.until);
    expect(inTime.filter((hold, i) => inTime.slice(0, i).some(({ until }) => hold.from < until))).toEqual([]);
    const fences = inTime.map(({ fence }) => fence);
    expect(fences).toEqual([...new Set(fences)].sort((a, b) => a - b));
  }
}

/** Clients that repeatedly acquire a lock until stopped. */
export interface Load extends AsyncDisposable {
  readonly holds: Holds;
  /** All error codes, in order. */
  readonly failures: readonly string[];
  /** Resolves after this many more acquisitions. */
  more(grants: number): Promise<void>;
  /** Waits for all clients to finish. Rejects if any got a non-Holdfast error. */
  stop(): Promise<void>;
}

const PATIENCE = { timeout: 15_000, interval: 2 };

/** @param work - What each holder does. Defaults to a short sleep that creates contention. */
export function startLoad(
  clients: readonly { readonly locks: Locks }[],
  name: string,
  work: (lease: Lease) => Promise<void> = () => new Promise((resolve) => setTimeout(resolve, 2)),
  options: AcquireOptions = {},
): Load {
  const holds = new Holds();
  const failures: string[] = [];
  let running = true;

  async function cycle({ locks }: { readonly locks: Locks }): Promise<void> {
    while (running) {
      try {
        const lease = await locks.acquire(name, { waitMs: 15_000, ttlMs: 15_000, ...options });
        await holds.during(lease, () => work(lease));
        await lease.release();
      } catch (error) {
        if (!(error instanceof HoldfastError)) throw error;
        failures.push(error.code);
      }
    }
  }

  const cycles = Promise.all(clients.map(cycle));
  cycles.catch(() => {});
  const stop = async () => {
    running = false;
    await cycles;
  };
  return {
    holds,
    failures,
    async more(grants) {
      const wanted = holds.all.length + grants;
      await vi.waitFor(() => expect(holds.all.length).toBeGreaterThanOrEqual(wanted), PATIENCE);
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}
