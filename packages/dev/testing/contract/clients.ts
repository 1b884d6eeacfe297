import { createLocks, type Locks, type LocksOptions, type Store } from "@holdfast/sdk";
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
  store(): Promise<Store>;
  /** Creates a client with its own store. */
  locks(options?: Partial<LocksOptions>): Promise<Locks>;
  /** Returns an unused lock name or key. */
  name(): string;
  /** Starts each wait only after the server has queued the previous one. */
  enqueue<T>(name: string, ...waits: (() => Promise<T>)[]): Promise<Promise<T>[]>;
  untilWaiting(name: string, count: number): Promise<void>;
}

/** Generous, because the server may be far away. */
const CONDITION_TIMEOUT = { timeout: 10_000, interval: 10 };

export function contractClients({ makeStore, closeStore }: StoreContract): ContractClients {
  const unique = crypto.randomUUID();
  const namespace = `contract-${unique}`;
  const stores: Store[] = [];
  let names = 0;
  let watching: Promise<Locks> | undefined;
  afterAll(async () => {
    for (const store of stores) await closeStore?.(store);
  });

  async function store(): Promise<Store> {
    const made = await makeStore();
    stores.push(made);
    return made;
  }
  async function locks(options: Partial<LocksOptions> = {}): Promise<Locks> {
    return createLocks({ namespace, ...options, store: options.store ?? (await store()) });
  }
  async function untilWaiting(name: string, count: number): Promise<void> {
    watching ??= locks();
    const watch = await watching;
    await vi.waitFor(async () => expect((await watch.inspect(name)).waiting).toBe(count), CONDITION_TIMEOUT);
  }
  return {
    store,
    locks,
    untilWaiting,
    name: () => `${unique}-${++names}`,
    enqueue: enqueueBy(untilWaiting),
  };
}

export function enqueueBy(untilWaiting: ContractClients["untilWaiting"]): ContractClients["enqueue"] {
  return async (name, ...waits) => {
    const started: ReturnType<(typeof waits)[number]>[] = [];
    for (const wait of waits) {
      const waiting = wait();
      waiting.catch(() => {});
      started.push(waiting);
      await untilWaiting(name, started.length);
    }
    return started;
  };
}

/**
 * Wraps a store so it stops responding after `die()`, as if its process were killed. `die()` waits for in-flight
 * requests, because a poll that's already been sent could still acquire a lock.
 */
export function killable(store: Store): { readonly store: Store; die(): Promise<void> } {
  let dead = false;
  const sent: Promise<unknown>[] = [];
  const cut = new AbortController();
  const never = () => new Promise<never>(() => {});
  return {
    store: {
      ...store,
      run: async (...args) => {
        if (dead) return never();
        const reply = store.run(...args);
        sent.push(reply);
        return reply.then((answer) => (dead ? never() : answer));
      },
      ...(store.subscribe && {
        subscribe: (channel: string, hear: (message: string) => void, signal: AbortSignal) =>
          store.subscribe?.(
            channel,
            (message) => dead || hear(message),
            AbortSignal.any([signal, cut.signal]),
          ) as never,
      }),
    },
    async die() {
      dead = true;
      cut.abort();
      await Promise.allSettled(sent);
    },
  };
}

/** Wraps a store to disable notifications, forcing waiters to poll. */
export function withoutWakeUps(store: Store): Store {
  const { subscribe: _, ...others } = store;
  return others;
}

export function namesContract({ enqueue, locks, name }: ContractClients): void {
  it("P11 names with special characters or of maximum length are distinct locks and are listed unchanged", async () => {
    const mine = await locks();
    const prefix = name();
    const endings = " |  |\n|{|}|{}|%|%0020|*|?|[a]|\\|:queue|ключ|🔑|\ud800|\u0000".split("|");
    const names = [
      prefix,
      ...endings.map((ending) => prefix + ending),
      prefix + "x".repeat(512 - prefix.length),
    ];
    for (const one of names) expect(await mine.tryAcquire(one), JSON.stringify(one)).not.toBeNull();
    for (const one of names) expect((await mine.inspect(one)).name).toBe(one);
    const listed: string[] = [];
    let cursor: string | undefined;
    do {
      const page = await mine.list({ prefix, ...(cursor && { cursor }), limit: 1000 });
      listed.push(...page.locks.map((lock) => lock.name));
      cursor = page.cursor;
    } while (cursor);
    expect([...new Set(listed)].sort()).toEqual([...names].sort());
  });

  it("P11 a name in use as one kind of lock cannot be acquired as another", async () => {
    const mine = await locks();
    const lock = name();
    await mine.acquire(lock);
    const mismatch = { code: "kind-mismatch" };
    await expect(mine.readWrite(lock).read.tryAcquire()).rejects.toMatchObject(mismatch);
    await expect(mine.semaphore(lock, { permits: 1 }).tryAcquire()).rejects.toMatchObject(mismatch);
  });

  it("inspect returns holders and waiters with their metadata, but not the owner token", async () => {
    const [ours, theirs] = [await locks(), await locks()];
    const lock = name();
    const metadata = { who: "ключ 🔑", n: 1, list: ["1", 1e21, null, true, "a  b"] };
    const lease = await ours.acquire(lock, { metadata });
    const caller = new AbortController();
    const [waiting] = await enqueue(lock, () =>
      theirs.acquire(lock, { metadata: "1", signal: caller.signal }),
    );
    const seen = await ours.inspect(lock);
    expect(seen).toMatchObject({
      kind: "mutex",
      held: true,
      lastFence: lease.fence,
      holders: [{ fence: lease.fence, metadata }],
      waiters: [{ position: 1, metadata: "1" }],
    });
    expect(JSON.stringify(seen)).not.toContain(lease.owner);
    caller.abort("seen");
    await expect(waiting).rejects.toBe("seen");
  });
}

/** Creates a test script with the digests that `EVALSHA` needs. */
export async function createScript(source: string): Promise<Script> {
  const [digest, keyLockingDigest] = await Promise.all([sha1(source), sha1(KEY_LOCKING + source)]);
  return { name: "contract", source, digest, keyLockingDigest };
}
