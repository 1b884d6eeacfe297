import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import { type ContractClients, createEnqueue } from "../../packages/dev/testing/contract/client-fixtures.ts";
import type { Store } from "../../packages/sdk/core/index.ts";
import type { RunningService } from "./start-lock-service.ts";

export const WAIT_OPTIONS = { timeout: 10_000, interval: 10 };

/**
 * Runs the store conformance tests through the lock service. The store's `run` is the client's `fetch`, so dropped
 * connections and duplicate requests affect the client.
 */
export function serviceClients(
  getService: () => RunningService,
  fetchService: typeof fetch,
): ContractClients {
  const healthyStore = { run: fetchService, subscribe() {} } as unknown as Store;
  const untilWaiting = (name: string, count: number) =>
    vi.waitFor(
      async () => expect((await getService().directLocks.inspect(name)).waiting).toBe(count),
      WAIT_OPTIONS,
    );
  return {
    store: async () => healthyStore,
    async locks({ store = healthyStore, ...options } = {}) {
      const fetchThroughStore: typeof fetch = async (url, init) => {
        if (!store.subscribe && String(url).endsWith("/v1/wake-ups"))
          return new Response("", { status: 404 });
        return (store.run as unknown as typeof fetch)(url, init);
      };
      return getService().client({ ...options, fetch: fetchThroughStore }).client;
    },
    name: () => getService().name(),
    untilWaiting,
    enqueue: createEnqueue(untilWaiting),
  };
}

export function contentionContract({ locks, name, untilWaiting }: ContractClients): void {
  it.each([
    ["one lock", ["b", "b", "b", "b"], 4],
    ["the same locks", ["abc", "abc", "abc", "abc"], 1],
    ["overlapping locks", ["abc", "ab", "bc", "b"], 3],
  ])(
    "four callers that contend for %s all get their turns, and leave nothing held",
    async (_, lettersByCaller, waitersForB) => {
      const prefix = name();
      const toNames = (letters: string) => [...letters].map((letter) => `${prefix}-${letter}`);
      const heldNames = new Set<string>();
      const takeTurns = async (names: string[]) => {
        const client = await locks();
        for (let turn = 0; turn < 3; turn++) {
          // The TTL outlasts the test, so an expiry can't hide a stranded lock.
          const lease = await client.acquireAll(names, { ttlMs: 60_000, waitMs: 15_000 });
          expect(names.filter((name) => heldNames.has(name))).toEqual([]);
          for (const name of names) heldNames.add(name);
          await sleep(20);
          for (const name of names) heldNames.delete(name);
          expect(await lease.release()).toBe("released");
        }
      };
      // Start with the middle lock busy, so that a caller needs locks from both before and after its wait.
      const observer = await locks();
      const blocker = await observer.acquire(`${prefix}-b`);
      await Promise.all([
        ...lettersByCaller.map(toNames).map(takeTurns),
        untilWaiting(blocker.name, waitersForB).then(() => blocker.release()),
      ]);

      for (const name of toNames("abc"))
        await expect
          .poll(() => observer.inspect(name), WAIT_OPTIONS)
          .toMatchObject({ held: false, waiting: 0 });
    },
  );
}
