import { setTimeout as sleep } from "node:timers/promises";
import type { Gateway } from "../../packages/dev/gateway/index.ts";
import { createClient } from "../../packages/sdk/client/index.ts";
import { createLocks, type Locks, restStore } from "../../packages/sdk/core/index.ts";

const LOCK = "contest";
const TURNS_PER_CLIENT = 2;
/** Each turn takes one to two times this long. */
const WORK_MS = 35;

/** One client's turn holding the lock. Durations are in milliseconds. */
export interface Grant {
  readonly position: number;
  readonly client: string;
  readonly via: Client["via"];
  readonly fence: number;
  readonly waitedMs: number;
  readonly heldMs: number;
  /** The gap since the previous holder finished its work, or undefined for the first holder. */
  readonly handoverMs: number | undefined;
}

export type Result = Awaited<ReturnType<typeof runContentionDemo>>;

export async function runContentionDemo(
  clients: readonly Client[],
  meter: Gateway["meter"],
  signal: AbortSignal,
  onGrant: (grant: Grant) => void,
) {
  const guarded = new CriticalSection();
  const grants: Grant[] = [];
  // If one client fails, the result is useless, so stop the others.
  const failureController = new AbortController();
  const stopSignal = AbortSignal.any([signal, failureController.signal]);

  let lastFinishedAt: number | undefined;
  await meter.reset();
  const requestCounts = { first: [] as number[], later: [] as number[] };
  await runConcurrently(clients, failureController, async (client, turn) => {
    const requestedAt = performance.now();
    const requestsBefore = client.requests;
    await client.withLock(LOCK, stopSignal, async (fence) => {
      const acquiredAt = performance.now();
      const waitedMs = acquiredAt - requestedAt;
      const handoverMs = lastFinishedAt && acquiredAt - lastFinishedAt;
      const heldMs = await guarded.work(fence, workMs(), stopSignal);
      lastFinishedAt = performance.now();
      const { name, via } = client;
      const grant = { position: grants.length + 1, client: name, via, fence, waitedMs, heldMs, handoverMs };
      grants.push(grant);
      onGrant(grant);
    });
    if (client.via === "SDK")
      requestCounts[turn === 0 ? "first" : "later"].push(client.requests - requestsBefore);
  });
  const { requests, billedCommands } = await meter.read();

  const unguarded = new CriticalSection();
  await runConcurrently(
    clients,
    failureController,
    async () => void (await unguarded.work(0, workMs(), stopSignal)),
  );

  return {
    grants,
    /** The expected number of acquisitions and final counter value. */
    expected: clients.length * TURNS_PER_CLIENT,
    overlaps: guarded.overlaps,
    fencesIncrease: guarded.fencesIncrease,
    counter: guarded.counter,
    counterWithoutLock: unguarded.counter,
    /** Measured by the gateway. */
    requests,
    /** Requests sent by SDK clients. The service sent the rest. */
    sdkRequests: clients.reduce((sum, client) => sum + client.requests, 0),
    billedCommands,
    /** An SDK client's average request count for its first turn and for each later turn. */
    sdkRequestsByTurn: { first: average(requestCounts.first), later: average(requestCounts.later) },
  };
}

async function runConcurrently(
  clients: readonly Client[],
  failureController: AbortController,
  takeTurn: (client: Client, turn: number) => Promise<void>,
): Promise<void> {
  const runs = clients.map(async (client) => {
    for (let turns = 0; turns < TURNS_PER_CLIENT; turns++) await takeTurn(client, turns);
  });
  for (const run of runs) run.catch((error) => failureController.abort(error));
  await Promise.allSettled(runs);
  failureController.signal.throwIfAborted();
}

function average(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / Math.max(values.length, 1);
}

function workMs(): number {
  return Math.round(WORK_MS * (1 + Math.random()));
}

/**
 * Performs and verifies the critical section: reads a counter, waits, and writes it back incremented. Concurrent
 * clients would lose an update.
 */
class CriticalSection {
  counter = 0;
  /** How often a client started while another one was working. */
  overlaps = 0;
  fencesIncrease = true;
  #activeCount = 0;
  #lastFence = 0;

  /** @returns how long the work took, in milliseconds. */
  async work(fence: number, durationMs: number, signal: AbortSignal): Promise<number> {
    const startedAt = performance.now();
    if (this.#activeCount > 0) this.overlaps++;
    if (fence <= this.#lastFence) this.fencesIncrease = false;
    this.#lastFence = fence;
    this.#activeCount++;
    try {
      const previousValue = this.counter;
      await sleep(durationMs, undefined, { signal });
      this.counter = previousValue + 1;
    } finally {
      this.#activeCount--;
    }
    return performance.now() - startedAt;
  }
}

const TTL_MS = 10_000;
/** How long a waiter has to confirm its reservation. All clients share one machine, which may be busy. */
const CLAIM_MS = TTL_MS;

export interface Client {
  readonly name: string;
  readonly via: "HTTP" | "SDK";
  /** How many requests this client sent directly to the gateway. Excludes requests that the service sent for it. */
  readonly requests: number;
  withLock(lock: string, signal: AbortSignal, fn: (fence: number) => Promise<void>): Promise<void>;
}

/** A lock service client, like a browser. */
export function httpClient(name: string, url: string, token: string): Client {
  const locks = createClient({ url, token });
  return { name, via: "HTTP", requests: 0, withLock: createWithLock(locks) };
}

/** An SDK client with its own database connection, like an edge function. */
export function sdkClient(name: string, url: string, token: string): Client {
  let requests = 0;
  const countingFetch: typeof fetch = (input, init) => {
    requests++;
    return fetch(input, init);
  };
  const locks = createLocks({ store: restStore({ url, token, fetch: countingFetch }) });
  return {
    name,
    via: "SDK",
    get requests() {
      return requests;
    },
    withLock: createWithLock(locks),
  };
}

function createWithLock(locks: Locks): Client["withLock"] {
  const options = { ttlMs: TTL_MS, waitMs: Number.POSITIVE_INFINITY, claimMs: CLAIM_MS };
  return (lock, signal, fn) => locks.request(lock, { ...options, signal }, ({ fence }) => fn(fence));
}
