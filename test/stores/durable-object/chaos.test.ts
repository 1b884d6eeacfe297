import { expect, it, vi } from "vitest";
import { checkHistory, type HistoryEvent } from "../../../packages/dev/testing/history/index.ts";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { hold, type ObservedLease } from "./support/hold-and-record-lease.ts";
import { callInWorker, objectControls, objectStore, WAIT_OPTIONS } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const ROUNDS = 3;
const PERMITS = { mutex: 1, pool: 3 };

const runtime = withRuntime();

/** Where the clients run and which fault is injected. */
interface Scene {
  fault(namespace: string): Promise<unknown>;
  hold(namespace: string, name: string, permits: number): Promise<ObservedLease>;
  /** Returns the ID of the call whose function ran. */
  once(namespace: string, key: string, id: string): Promise<string>;
}

const clientOf = (namespace: string) => ({ store: objectStore(runtime), namespace });
const crash = (namespace: string) => objectControls(runtime, namespace).crash();

const IN_NODE: Omit<Scene, "fault"> = {
  hold: (namespace, name, permits) => hold(createLocks(clientOf(namespace)), name, permits),
  once: async (namespace, key, id) =>
    (await createOnce(clientOf(namespace))(key, () => id, { waitMs: 50_000 })).result,
};

const SCENES: Readonly<Record<string, Scene>> = {
  "the Durable Object is aborted during a Worker's requests": {
    fault: crash,
    hold: (...args) => callInWorker(runtime, "hold", ...args),
    once: (...args) => callInWorker(runtime, "once", ...args),
  },
  "workerd is killed and restarted while clients keep running": { ...IN_NODE, fault: runtime.killAndRestart },
};

/** Starts 16 clients that each repeat their step until stopped. */
function startClients(scene: Scene, namespace: string) {
  const holds: ObservedLease[] = [];
  /** The IDs returned for each key. */
  const results: Set<string>[] = [];
  const errors: unknown[] = [];
  let isRunning = true;

  const holding = (name: keyof typeof PERMITS) => async () =>
    void holds.push(await scene.hold(namespace, name, PERMITS[name]));
  async function calling(step: number): Promise<void> {
    const id = await scene.once(namespace, `key-${step}`, crypto.randomUUID());
    results[step] = (results[step] ?? new Set<string>()).add(id);
  }
  const steps = [
    ...Array(6).fill(holding("mutex")),
    ...Array(6).fill(holding("pool")),
    ...Array(4).fill(calling),
  ];
  const clients = steps.map(async (step: typeof calling) => {
    try {
      for (let i = 0; isRunning; i++) await step(i);
    } catch (error) {
      errors.push(error);
    }
  });
  const count = () => [
    ...Object.keys(PERMITS).map((name) => holds.filter((one) => one.name === name).length),
    results.length,
  ];

  return {
    holds,
    results,
    errors,
    /** Resolves when each kind of client has made progress. */
    async more(): Promise<void> {
      const before = count();
      await vi.waitUntil(
        () => errors.length > 0 || count().every((now, i) => now >= (before[i] ?? 0) + 6),
        WAIT_OPTIONS,
      );
      expect(errors).toEqual([]);
    },
    async [Symbol.asyncDispose]() {
      isRunning = false;
      await Promise.all(clients);
    },
  };
}

/** Faults are omitted from the history, so the checker can't use them to excuse a violation. */
function violationsIn(holds: readonly ObservedLease[]): string[] {
  const events = holds.flatMap(({ name, permits, fence, askedAt, from, until }, i): HistoryEvent[] => [
    { type: "invoked", at: askedAt, op: `${i}`, client: `${i}`, names: [name], capacity: permits, weight: 1 },
    { type: "granted", at: from, op: `${i}`, fences: [fence], until },
  ]);
  events.sort((a, b) => a.at - b.at);
  return checkHistory(events, { checks: ["well-formed", "exclusion", "fences"] }).map(({ text }) => text);
}

it.each(Object.entries(SCENES))(
  "P1 P2 P3 mutual exclusion holds, fencing tokens increase, and once runs each key once when %s",
  { timeout: 180_000 },
  async (_, scene) => {
    const namespace = crypto.randomUUID();
    await using clients = startClients(scene, namespace);
    const locks = createLocks(clientOf(namespace));
    await clients.more();
    for (let round = 0; round < ROUNDS; round++) {
      // Hold one permit across the fault, so an object that loses it admits too many holders.
      const through = () => scene.fault(namespace).then(clients.more);
      const held = await hold(locks, "pool", PERMITS.pool, through);
      expect(held.outcome).toBe("released");
      clients.holds.push(held);
    }
    await clients[Symbol.asyncDispose]();

    expect(clients.errors).toEqual([]);
    expect(violationsIn(clients.holds)).toEqual([]);
    expect(clients.holds.filter(({ outcome }) => outcome === "lost")).toEqual([]);
    // If a key ran twice, either this call or an earlier one would return a different ID.
    for (const [step, ids] of clients.results.entries())
      expect([await IN_NODE.once(namespace, `key-${step}`, "again")]).toEqual([...ids]);
  },
);
