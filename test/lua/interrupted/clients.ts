import type { SimulatedClient, Simulation } from "../../../packages/dev/testing/simulation/index.ts";
import { sleep } from "../../../packages/sdk/core/commands/index.ts";
import {
  type AcquireOptions,
  createLocks,
  type Lease,
  type Locks,
  type LockVerbs,
  restStore,
} from "../../../packages/sdk/core/index.ts";

/** Short, so dead clients' leases expire quickly. */
export const TTL_MS = 5000;
const WAIT_MS = 120_000;

/** A common interface for all lock kinds. */
export interface Kind {
  readonly capacity: number;
  take(locks: Locks, name: string, weight: number): Pick<LockVerbs, "acquire" | "tryAcquire">;
}

export const MUTEX: Kind = {
  capacity: 1,
  take: (locks, name) => ({
    acquire: (options) => locks.acquire(name, options),
    tryAcquire: (options) => locks.tryAcquire(name, options),
  }),
};

/** The weight of a writer in a read/write lock. */
export const WRITER = 1_000_000_000;
export const READ_WRITE: Kind = {
  capacity: WRITER,
  take: (locks, name, weight) => locks.readWrite(name)[weight === WRITER ? "write" : "read"],
};

export function semaphore(permits: number): Kind {
  return {
    capacity: permits,
    take(locks, name, weight) {
      const { acquire, tryAcquire } = locks.semaphore(name, { permits });
      return {
        acquire: (options) => acquire({ ...options, weight }),
        tryAcquire: (options) => tryAcquire({ ...options, weight }),
      };
    },
  };
}

export const PERMITS = 12;
export const SEMAPHORE = semaphore(PERMITS);

/** Creates a simulated client. It polls unless `woken` is true. */
export function connect({ url, fetch, clock }: SimulatedClient, woken: boolean): Locks {
  const { run, subscribe } = restStore({ url, token: "token", fetch, clock });
  return createLocks({ store: { run, ...(woken && subscribe && { subscribe }) }, clock });
}

/** Advances simulated time until `work` settles. */
export async function settled<T>({ time }: Simulation, work: Promise<T>): Promise<T> {
  let over = false;
  const done = work.finally(() => {
    over = true;
  });
  done.catch(() => {});
  await time.runUntil(() => over);
  if (!over) throw new Error("nothing happens any more");
  return done;
}

/** Tracks a lock's clients and the errors they see while one of its scripts is stopped. */
export class Cast {
  readonly wrongs: string[] = [];
  readonly kind: Kind;
  readonly name: string;
  readonly woken: boolean;
  readonly #simulation: Simulation;
  readonly #held = new Map<Lease, number>();
  readonly #waits: Promise<void>[] = [];
  #clients = 0;

  constructor(simulation: Simulation, kind: Kind, name: string, woken: boolean) {
    this.#simulation = simulation;
    this.kind = kind;
    this.name = name;
    this.woken = woken;
  }

  client(): SimulatedClient {
    return this.#simulation.addClient(`${this.name}-${++this.#clients}`);
  }

  /** Creates an independent client. */
  other(): Locks {
    return connect(this.client(), this.woken);
  }

  async acquire(weight = 1, options: AcquireOptions = {}, locks = this.other()): Promise<Lease> {
    const wait = { ttlMs: TTL_MS, waitMs: WAIT_MS, renew: true, ...options };
    const lease = await this.kind.take(locks, this.name, weight).acquire(wait);
    this.holds(lease, weight);
    return lease;
  }

  /** Acquires all free capacity and checks that it equals what the other holders left. */
  async fill(): Promise<void> {
    const left = this.kind.capacity - [...this.#held.values()].reduce((sum, weight) => sum + weight, 0);
    const locks = this.other();
    const take = () => this.kind.take(locks, this.name, 1).tryAcquire({ ttlMs: TTL_MS });
    let taken = 0;
    for (let lease = await take(); lease; lease = await take()) {
      taken++;
      this.#held.set(lease, 1);
    }
    if (taken !== left) this.wrongs.push(`${taken} could be had instead of ${left}`);
  }

  /** Joins the queue and releases the lock as soon as it's acquired. */
  queue(weight = 1): void {
    const served = this.acquire(weight).then(
      async (lease) => {
        this.#held.delete(lease);
        await lease.release();
      },
      (error: Error) => void this.wrongs.push(`a waiter was not served: ${error.message}`),
    );
    this.#waits.push(served);
  }

  /** Records a lease and checks that active leases don't exceed the capacity. */
  holds(lease: Lease, weight: number): void {
    this.#held.set(lease, weight);
    let used = 0;
    for (const [held, its] of this.#held) if (held.remainingMs() > 0) used += its;
    if (used > this.kind.capacity) this.wrongs.push(`${used} of ${this.kind.capacity} were held at once`);
  }

  /** Stops counting this lease, or all leases if none is given. */
  forget(lease?: Lease): void {
    if (lease) this.#held.delete(lease);
    else this.#held.clear();
  }

  /** Releases all leases and waits until every waiter is served. */
  async end(): Promise<void> {
    const held = [...this.#held.keys()];
    this.#held.clear();
    await Promise.all(held.map((lease) => lease.release().catch(() => {})));
    await Promise.all(this.#waits);
  }

  pause(ms: number): Promise<void> {
    return sleep(this.client().clock, ms);
  }
}
