import { setMaxListeners } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { Gateway } from "../../packages/dev/gateway/index.ts";
import { createClient } from "../../packages/sdk/client/index.ts";
import { createLocks, type Locks, restStore } from "../../packages/sdk/core/index.ts";

const LOCK = "contest";
const TURNS_EACH = 2;
/** Each turn takes one to two times this long. */
const WORK_MS = 35;

/** One client's turn holding the lock. Durations are in milliseconds. */
export interface Grant {
  readonly place: number;
  readonly client: string;
  readonly via: Client["via"];
  readonly fence: number;
  readonly waitedMs: number;
  readonly heldMs: number;
  /** The gap since the previous holder finished its work, or undefined for the first holder. */
  readonly handOverMs: number | undefined;
}

export type Result = Awaited<ReturnType<typeof runContest>>;

export async function runContest(
  clients: readonly Client[],
  meter: Gateway["meter"],
  signal: AbortSignal,
  onGrant: (grant: Grant) => void,
) {
  const witness = new Witness();
  const grants: Grant[] = [];
  // If one client fails, the result is useless, so stop the others.
  const failed = new AbortController();
  const ending = AbortSignal.any([signal, failed.signal]);
  // Node 20 warns about more than ten listeners.
  setMaxListeners(0, ending);

  let lastEnd: number | undefined;
  await meter.reset();
  const sent = { first: [] as number[], later: [] as number[] };
  await together(clients, failed, async (client, turn) => {
    const asked = performance.now();
    const sentBefore = client.requests;
    await client.withLock(LOCK, ending, async (fence) => {
      const begin = performance.now();
      const waitedMs = begin - asked;
      const handOverMs = lastEnd && begin - lastEnd;
      const heldMs = await witness.work(fence, workMs(), ending);
      lastEnd = performance.now();
      const { name, via } = client;
      const grant = { place: grants.length + 1, client: name, via, fence, waitedMs, heldMs, handOverMs };
      grants.push(grant);
      onGrant(grant);
    });
    if (client.via === "SDK") sent[turn === 0 ? "first" : "later"].push(client.requests - sentBefore);
  });
  const { requests, billedCommands } = await meter.read();

  const unguarded = new Witness();
  await together(clients, failed, async () => void (await unguarded.work(0, workMs(), ending)));

  return {
    grants,
    /** The expected number of acquisitions and final counter value. */
    expected: clients.length * TURNS_EACH,
    overlaps: witness.overlaps,
    fencesRise: witness.fencesRise,
    counter: witness.counter,
    counterWithoutLock: unguarded.counter,
    /** Measured by the gateway. */
    requests,
    /** Requests sent by SDK clients. The service sent the rest. */
    sdkRequests: clients.reduce((sum, client) => sum + client.requests, 0),
    billedCommands,
    /** An SDK client's average request count for its first turn and for each later turn. */
    sdkRequestsByTurn: { first: average(sent.first), later: average(sent.later) },
  };
}

async function together(
  clients: readonly Client[],
  failed: AbortController,
  takeTurn: (client: Client, turn: number) => Promise<void>,
): Promise<void> {
  const runs = clients.map(async (client) => {
    for (let turns = 0; turns < TURNS_EACH; turns++) await takeTurn(client, turns);
  });
  for (const run of runs) run.catch((error) => failed.abort(error));
  await Promise.allSettled(runs);
  failed.signal.throwIfAborted();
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
class Witness {
  counter = 0;
  /** How often a client started while another one was working. */
  overlaps = 0;
  fencesRise = true;
  #inside = 0;
  #lastFence = 0;

  /** @returns how long the work took, in milliseconds. */
  async work(fence: number, lastsMs: number, signal: AbortSignal): Promise<number> {
    const started = performance.now();
    if (this.#inside > 0) this.overlaps++;
    if (fence <= this.#lastFence) this.fencesRise = false;
    this.#lastFence = fence;
    this.#inside++;
    try {
      const seen = this.counter;
      await sleep(lastsMs, undefined, { signal });
      this.counter = seen + 1;
    } finally {
      this.#inside--;
    }
    return performance.now() - started;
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
  withLock(lock: string, signal: AbortSignal, work: (fence: number) => Promise<void>): Promise<void>;
}

/** A lock service client, like a browser. */
export function httpClient(name: string, url: string, token: string): Client {
  const locks = createClient({ url, token });
  return { name, via: "HTTP", requests: 0, withLock: turnOf(locks) };
}

/** An SDK client with its own database connection, like an edge function. */
export function sdkClient(name: string, url: string, token: string): Client {
  let requests = 0;
  const counted: typeof fetch = (input, init) => {
    requests++;
    return fetch(input, init);
  };
  const locks = createLocks({ store: restStore({ url, token, fetch: counted }) });
  return {
    name,
    via: "SDK",
    get requests() {
      return requests;
    },
    withLock: turnOf(locks),
  };
}

function turnOf(locks: Locks): Client["withLock"] {
  const options = { ttlMs: TTL_MS, waitMs: Number.POSITIVE_INFINITY, claimMs: CLAIM_MS };
  return (lock, signal, work) => locks.request(lock, { ...options, signal }, ({ fence }) => work(fence));
}
