import { inspect } from "node:util";
import fc from "fast-check";
import { expect } from "vitest";
import { type FaultyFetch, faultyFetch, manualClock } from "../../packages/dev/testing/index.ts";
import { survey } from "../../packages/sdk/core/commands/index.ts";
import { HoldfastError, type Locks } from "../../packages/sdk/core/index.ts";
import { SECRET } from "./arbitraries.ts";
import { type Client, clientOf } from "./calls.ts";
import { errorText, soon } from "./check-results.ts";
import * as limits from "./limits.ts";

export type Options = Readonly<Record<string, unknown>>;

/** A public function with options. */
export interface Verb {
  readonly takes: limits.Limits;
  /** Whether it can be called without options. */
  readonly optional?: boolean;
  /** Constraints that span multiple options. */
  readonly also?: (options: Options, defaults: Options) => boolean;
  readonly call: (client: RefusingClient, options: unknown) => Promise<unknown>;
}

const PERMITS = 7;
const work = () => {};
const bad = (value: unknown) => value as never;

/** Checks that `maxHoldMs`, if set, is at least the call's own TTL. A default TTL is shortened to fit. */
export function holds(options: Options, defaults: Options): boolean {
  const renew = options.renew === undefined ? defaults.renew : options.renew;
  return !limits.isRecord(renew) || limits.holdFits(options.ttlMs, renew.maxHoldMs);
}

const taking = (call: (locks: Locks, options: never) => Promise<unknown>, takes = limits.acquire): Verb => ({
  takes: { ...takes, weight: takes.weight ?? NO_WEIGHT },
  optional: true,
  also: holds,
  call: ({ locks }, options) => call(locks, bad(options)),
});
/** Only semaphores have weights. */
const NO_WEIGHT: limits.Limit = { values: fc.constantFrom<unknown[]>(1, null, "1"), good: () => false };

const semaphore = (locks: Locks) => locks.semaphore("name", { permits: PERMITS });
/** Every public function with options. */
export const verbs: Record<string, Verb> = {
  acquire: taking((locks, options) => locks.acquire("name", options)),
  tryAcquire: taking((locks, options) => locks.tryAcquire("name", options), limits.tryAcquire),
  request: taking((locks, options) => locks.request("name", options, work)),
  acquireAll: {
    takes: limits.acquireAll,
    optional: true,
    also: holds,
    call: ({ locks }, options) => locks.acquireAll(["a", "b"], bad(options)),
  },
  "read.acquire": taking((locks, options) => locks.readWrite("name").read.acquire(options)),
  "read.tryAcquire": taking(
    (locks, options) => locks.readWrite("name").read.tryAcquire(options),
    limits.tryAcquire,
  ),
  "write.request": taking((locks, options) => locks.readWrite("name").write.request(options, work)),
  "semaphore.acquire": taking(
    (locks, options) => semaphore(locks).acquire(options),
    limits.withWeight(limits.acquire, PERMITS),
  ),
  "semaphore.tryAcquire": taking(
    (locks, options) => semaphore(locks).tryAcquire(options),
    limits.withWeight(limits.tryAcquire, PERMITS),
  ),
  "semaphore.request": taking(
    (locks, options) => semaphore(locks).request(options, work),
    limits.withWeight(limits.acquire, PERMITS),
  ),
  semaphore: {
    takes: limits.semaphore,
    also: ({ permits }) => permits !== undefined,
    call: async ({ locks }, options) => locks.semaphore("name", bad(options)).acquire(),
  },
  campaign: {
    takes: limits.campaign,
    optional: true,
    also: ({ ttlMs, maxHoldMs }) => maxHoldMs === undefined || limits.holdFits(ttlMs, maxHoldMs),
    call: ({ locks }, options) => locks.election("name").campaign(bad(options)),
  },
  observe: {
    takes: limits.observe,
    optional: true,
    call: async ({ locks }, options) =>
      locks.election("name").observe(bad(options))[Symbol.asyncIterator]().next(),
  },
  latch: {
    takes: limits.latch,
    also: ({ count }) => count !== undefined,
    call: async ({ locks }, options) => locks.latch("name", bad(options)).remaining(),
  },
  countDown: {
    takes: limits.countDown,
    optional: true,
    call: ({ locks }, options) => locks.latch("name", { count: 3 }).countDown(1, bad(options)),
  },
  "latch.wait": {
    takes: limits.latchWait,
    optional: true,
    call: ({ locks }, options) => locks.latch("name", { count: 3 }).wait(bad(options)),
  },
  list: { takes: limits.list, optional: true, call: ({ locks }, options) => locks.list(bad(options)) },
  survey: {
    takes: limits.survey,
    optional: true,
    call: ({ store }, options) => survey(store, "holdfast", bad(options)),
  },
  forceRelease: {
    takes: limits.forceRelease,
    optional: true,
    call: ({ locks }, options) => locks.forceRelease("name", bad(options)),
  },
  "guard.set": {
    takes: limits.guardedSet,
    also: ({ fence }) => fence !== undefined,
    call: ({ guard }, options) => guard.set("key", "value", bad(options)),
  },
  "guard.delete": {
    takes: limits.guardedDelete,
    also: ({ fence }) => fence !== undefined,
    call: ({ guard }, options) => guard.delete("key", bad(options)),
  },
};

/** Predicts a call's result from the option limits. */
export function expected({ takes, optional, also }: Verb, options: unknown, defaults: object): CallResult {
  if (options === undefined) return optional ? "sent" : "refused";
  if (!limits.fits(takes, options) || also?.(options as never, defaults as never) === false) return "refused";
  return (options as { signal?: AbortSignal }).signal?.aborted ? "aborted" : "sent";
}

/** `refused`: rejected without a request. `aborted`: canceled by the caller. `sent`: reached the store. */
export type CallResult = "refused" | "aborted" | "sent";

export type RefusingClient = Client & { readonly network: FaultyFetch };

/** A client whose store rejects the token, so every valid call fails after one request. */
export function refusing(defaults: object = {}): RefusingClient {
  const network = faultyFetch(async () => new Response("", { status: 401 }));
  return { ...clientOf({ fetch: network.fetch, clock: manualClock() }, defaults), network };
}

/** Runs the call and classifies its result. Throws if it isn't a `CallResult`. */
export async function callResult(
  client: Pick<RefusingClient, "network">,
  call: () => Promise<unknown>,
): Promise<CallResult> {
  const outcome = await soon(call);
  const sent = client.network.requests.length;
  client.network.clear();
  if ("value" in outcome) throw new Error(`gave ${inspect(outcome.value)}`);
  const { error } = outcome;
  if (error === SECRET && sent === 0) return "aborted";
  expect(error).toBeInstanceOf(HoldfastError);
  const { code, lock } = error as HoldfastError;
  // Errors include the lock name, and the secret is a valid lock name.
  if (lock !== SECRET) expect(errorText(error)).not.toContain("sEcret");
  expect([code, sent > 0]).toEqual(
    code === "unauthorized" ? ["unauthorized", true] : ["invalid-argument", false],
  );
  return code === "unauthorized" ? "sent" : "refused";
}
