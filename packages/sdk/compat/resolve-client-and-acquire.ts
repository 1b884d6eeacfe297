import type { LocksOptions } from "../core/calls/client-context.ts";
import { systemClock } from "../core/clock.ts";
import { hasCode } from "../core/errors.ts";
import type { Mutexes } from "../core/kinds/mutexes.ts";
import type { Lease } from "../core/lease/lease.ts";
import { WaitOutageError } from "../core/queue/outage-detector.ts";
import { SplitVoteError } from "../core/quorum/split-vote.ts";
import { restStore } from "../core/store/rest-store.ts";
import type { Store } from "../core/store/store.ts";
import { wrongClient } from "../core/store/wrong-redis-client-error.ts";

/** A database's REST endpoint, as shown by Upstash. */
export interface RestEndpoint {
  readonly url: string | undefined;
  readonly token: string | undefined;
}

/** An `@upstash/redis` client, identified by its shape. Only its URL and token are used. */
export interface UpstashRedisClient {
  /** The client's `pipeline` method. */
  pipeline(): unknown;
  readonly evalsha: unknown;
}

/** What the replacement classes accept as their Redis client. */
export type LockSource<Locks extends Mutexes = Mutexes> = Locks | Store | RestEndpoint | UpstashRedisClient;

/**
 * From an `@upstash/redis` client, this takes only the URL and token, because `holdfast` has no dependencies. To use
 * the client's middleware too, pass `upstashStore(redis)`.
 *
 * @throws HoldfastError `invalid-argument` for an unsupported source.
 */
export function resolveLocks<Locks extends Mutexes>(
  className: string,
  clientOrStore: LockSource<Locks>,
  createLockClient: (apiName: string, options: LocksOptions) => Locks,
): Locks {
  const clientObject = Object(clientOrStore) as Partial<
    Locks & Store & RestEndpoint & UpstashClientInternals
  >;
  if (typeof clientObject.acquire === "function" && typeof clientObject.tryAcquire === "function")
    return clientOrStore as Locks;
  if (typeof clientObject.run === "function")
    return createLockClient(className, { store: clientOrStore as Store });
  const { baseUrl, headers } = clientObject.client ?? {};
  const token = /^Bearer (.+)$/.exec(headers?.authorization ?? "")?.[1];
  // An `@upstash/redis` client created without credentials (during a build, for example) has an empty URL and the
  // literal token "undefined". Treat that token as missing.
  if (typeof clientObject.pipeline === "function" && baseUrl !== undefined)
    return createLockClient(className, {
      store: restStore({ url: baseUrl, token: token === "undefined" ? "" : token }),
    });
  if ("url" in clientObject || "token" in clientObject)
    return createLockClient(className, {
      store: restStore({ url: clientObject.url, token: clientObject.token }),
    });
  throw wrongClient(
    `${className} needs a configured @upstash/redis client, { url, token }, a lock client, or a store like ` +
      "upstashStore(client) from holdfast/upstash or ioredisStore(client) from holdfast/redis",
    clientOrStore,
  );
}

interface UpstashClientInternals {
  readonly pipeline: unknown;
  readonly client: { readonly baseUrl?: string; readonly headers?: Readonly<Record<string, string>> };
}

/**
 * The original libraries limit attempts rather than time, so the first request doesn't count toward `waitMs`. Just
 * opening a connection could outlast a wait of a few hundred milliseconds.
 *
 * @throws the same errors as `acquire`: `timeout` if the lock stayed held, `unavailable` if the store doesn't respond.
 */
export async function tryThenWait(
  acquire: (waitMs: number) => Promise<Lease>,
  waitMs: number,
): Promise<Lease> {
  let busyError: unknown;
  try {
    return await acquire(0);
  } catch (error) {
    const isBusy = hasCode(error, "timeout") || error instanceof SplitVoteError;
    if (!isBusy || waitMs <= 0) throw error;
    busyError = error;
  }
  const startedAt = systemClock.now();
  try {
    return await acquire(waitMs);
  } catch (error) {
    // If `waitMs` runs out during a request, the error can be `unavailable` even though the store is up. So once the
    // wait is over, throw the first try's error instead, which says that the lock is busy, unless the store was
    // found to be down.
    const ranOutOfTime = hasCode(error, "unavailable") && systemClock.now() - startedAt >= waitMs;
    throw ranOutOfTime && !(error instanceof WaitOutageError) ? busyError : error;
  }
}
