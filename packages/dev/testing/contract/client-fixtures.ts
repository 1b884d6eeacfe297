import { createLocks, type Lease, type Locks, type LocksOptions, type Store } from "@holdfast/sdk";
import { sha1 } from "@holdfast/sdk/internal";
import { KEY_LOCKING, type Script } from "@holdfast/sdk/store";
import { afterAll, expect, it, vi } from "vitest";

/** A store to test. */
export interface StoreContract {
  /** The name shown in the test suite's title. */
  readonly name: string;
  /** Creates a store as another process would, with its own connection and script cache on the same server. */
  readonly makeStore: () => Store | Promise<Store>;
  /** Closes a store that {@link StoreContract.makeStore} created. Called once per store, after the tests. */
  readonly closeStore?: (store: Store) => void | Promise<void>;
  /**
   * Set to `false` if the store implements the commands natively, like `memoryStore()` or a wrapper around it. This
   * skips tests that send custom Lua. Default: `true`.
   */
  readonly runsLua?: boolean;
}

export interface ContractClients {
  /**
   * Multiplies short leases, and the waits and bounds that depend on them, for a distant server. Range: 1 to
   * `MAX_TIME_SCALE`. Default: 1.
   */
  readonly timeScale?: number;
  store(): Promise<Store>;
  /** Creates a client with its own store. */
  locks(options?: Partial<LocksOptions>): Promise<Locks>;
  /** Returns an unused lock name or key. */
  name(): string;
  /** Starts each wait only after the server has queued the previous one. */
  enqueue<T>(name: string, ...acquireCallbacks: (() => Promise<T>)[]): Promise<Promise<T>[]>;
  untilWaiting(name: string, count: number): Promise<void>;
}

export type AcquireFunction = (locks: Locks, lockName: string) => Promise<Lease>;

export const acquireByKind: Record<string, AcquireFunction> = {
  mutex: (locks, lockName) => locks.acquire(lockName),
  reader: (locks, lockName) => locks.readWrite(lockName).read.acquire(),
  writer: (locks, lockName) => locks.readWrite(lockName).write.acquire(),
  permit: (locks, lockName) => locks.semaphore(lockName, { permits: 3 }).acquire({ weight: 2 }),
  "set of names": (locks, lockName) => locks.acquireAll([lockName, `${lockName}-2`]),
};

/** Generous, because the server may be far away. */
const WAIT_FOR_OPTIONS = { timeout: 10_000, interval: 10 };

/** Keeps waits shorter than the default TTL. Otherwise, a lease's expiry could hide a release that didn't work. */
export const MAX_TIME_SCALE = 10;

export function contractClients({ makeStore, closeStore }: StoreContract, timeScale = 1): ContractClients {
  // A waiter has to outlast the scaled leases, and confirm its turn even if that takes a new connection.
  const scaledOptions = timeScale > 1 && { defaults: { waitMs: 20_000, claimMs: 1000 * timeScale } };
  const runId = crypto.randomUUID();
  const namespace = `contract-${runId}`;
  const stores: Store[] = [];
  let nameCounter = 0;
  let observerPromise: Promise<Locks> | undefined;
  afterAll(async () => {
    for (const store of stores) await closeStore?.(store);
  });

  async function store(): Promise<Store> {
    const newStore = await makeStore();
    stores.push(newStore);
    return newStore;
  }
  async function locks(options: Partial<LocksOptions> = {}): Promise<Locks> {
    return createLocks({ namespace, ...scaledOptions, ...options, store: options.store ?? (await store()) });
  }
  async function untilWaiting(name: string, count: number): Promise<void> {
    observerPromise ??= locks();
    const observer = await observerPromise;
    await vi.waitFor(
      async () => expect((await observer.inspect(name)).waiting).toBe(count),
      WAIT_FOR_OPTIONS,
    );
  }
  return {
    timeScale,
    store,
    locks,
    untilWaiting,
    name: () => `${runId}-${++nameCounter}`,
    enqueue: createEnqueue(untilWaiting),
  };
}

export function createEnqueue(untilWaiting: ContractClients["untilWaiting"]): ContractClients["enqueue"] {
  return async (name, ...acquireCallbacks) => {
    const pendingAcquires: ReturnType<(typeof acquireCallbacks)[number]>[] = [];
    for (const startAcquire of acquireCallbacks) {
      const pendingAcquire = startAcquire();
      pendingAcquire.catch(() => {});
      pendingAcquires.push(pendingAcquire);
      await untilWaiting(name, pendingAcquires.length);
    }
    return pendingAcquires;
  };
}

/**
 * Wraps a store so it stops responding after `die()`, as if its process were killed. `die()` waits for in-flight
 * requests, because a poll that's already been sent could still acquire a lock.
 */
export function makeKillable(store: Store): { readonly store: Store; die(): Promise<void> } {
  let isDead = false;
  const inFlightRequests: Promise<unknown>[] = [];
  const killController = new AbortController();
  const neverSettle = () => new Promise<never>(() => {});
  return {
    store: {
      ...store,
      run: async (...args) => {
        if (isDead) return neverSettle();
        const reply = store.run(...args);
        inFlightRequests.push(reply);
        return reply.then((value) => (isDead ? neverSettle() : value));
      },
      ...(store.subscribe && {
        subscribe: (channel: string, onMessage: (message: string) => void, signal: AbortSignal) =>
          store.subscribe?.(
            channel,
            (message) => isDead || onMessage(message),
            AbortSignal.any([signal, killController.signal]),
          ) as never,
      }),
    },
    async die() {
      isDead = true;
      killController.abort();
      await Promise.allSettled(inFlightRequests);
    },
  };
}

/** Wraps a store to disable notifications, forcing waiters to poll. */
export function withoutNotifications(store: Store): Store {
  const { subscribe: _, ...pollingStore } = store;
  return pollingStore;
}

export function namesContract({ enqueue, locks, name, timeScale = 1 }: ContractClients): void {
  it("P11 names with special characters or of maximum length are distinct locks and are listed unchanged", async () => {
    const client = await locks();
    const prefix = name();
    const suffixes = " |  |\n|{|}|{}|%|%0020|*|?|[a]|\\|:queue|ключ|🔑|\ud800|\u0000".split("|");
    const names = [
      prefix,
      ...suffixes.map((suffix) => prefix + suffix),
      prefix + "x".repeat(512 - prefix.length),
    ];
    // The leases must last until `list` has scanned the whole database.
    const ttlMs = 30_000 * timeScale;
    for (const lockName of names)
      expect(await client.tryAcquire(lockName, { ttlMs }), JSON.stringify(lockName)).not.toBeNull();
    for (const lockName of names) expect((await client.inspect(lockName)).name).toBe(lockName);
    const listedNames: string[] = [];
    let cursor: string | undefined;
    do {
      const page = await client.list({ prefix, ...(cursor && { cursor }), limit: 1000 });
      listedNames.push(...page.locks.map((lock) => lock.name));
      cursor = page.cursor;
    } while (cursor);
    expect([...new Set(listedNames)].sort()).toEqual([...names].sort());
  });

  it("P11 a name in use as one kind of lock cannot be acquired as another", async () => {
    const client = await locks();
    const lockName = name();
    await client.acquire(lockName);
    const mismatchError = { code: "kind-mismatch" };
    await expect(client.readWrite(lockName).read.tryAcquire()).rejects.toMatchObject(mismatchError);
    await expect(client.semaphore(lockName, { permits: 1 }).tryAcquire()).rejects.toMatchObject(
      mismatchError,
    );
  });

  it("inspect returns holders and waiters with their metadata, but not the owner token", async () => {
    const [ourClient, otherClient] = [await locks(), await locks()];
    const lockName = name();
    const metadata = { who: "ключ 🔑", n: 1, list: ["1", 1e21, null, true, "a  b"] };
    const lease = await ourClient.acquire(lockName, { metadata });
    const controller = new AbortController();
    const [pendingAcquire] = await enqueue(lockName, () =>
      otherClient.acquire(lockName, { metadata: "1", signal: controller.signal }),
    );
    const inspection = await ourClient.inspect(lockName);
    expect(inspection).toMatchObject({
      kind: "mutex",
      held: true,
      lastFence: lease.fence,
      holders: [{ fence: lease.fence, metadata }],
      waiters: [{ position: 1, metadata: "1" }],
    });
    expect(JSON.stringify(inspection)).not.toContain(lease.owner);
    controller.abort("seen");
    await expect(pendingAcquire).rejects.toBe("seen");
  });
}

/** Creates a test script with the digests that `EVALSHA` needs. */
export async function createScript(source: string): Promise<Script> {
  const [digest, keyLockingDigest] = await Promise.all([sha1(source), sha1(KEY_LOCKING + source)]);
  return { name: "contract", source, digest, keyLockingDigest };
}
