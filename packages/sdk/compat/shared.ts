import type { LocksOptions } from "../core/calls/context.ts";
import { systemClock } from "../core/clock.ts";
import { hasCode } from "../core/errors.ts";
import type { Mutexes } from "../core/kinds/mutexes.ts";
import type { Lease } from "../core/lease/lease.ts";
import { wrongClient } from "../core/store/adapters.ts";
import { restStore } from "../core/store/rest-store.ts";
import type { Store } from "../core/store/store.ts";

/** A database's REST endpoint, as Upstash shows it. */
export interface RestEndpoint {
  readonly url: string | undefined;
  readonly token: string | undefined;
}

/** A client of `@upstash/redis`, identified by its shape. Only its URL and token are used. */
export interface UpstashRedisClient {
  /** The client's method of this name. */
  pipeline(): unknown;
  readonly evalsha: unknown;
}

/** What the replacement classes accept as their Redis client. */
export type LockSource<Locks extends Mutexes = Mutexes> = Locks | Store | RestEndpoint | UpstashRedisClient;

/**
 * Returns the locks behind a replacement class. `create` makes them from a store.
 *
 * Only the URL and the token of an `@upstash/redis` client are used, since `holdfast` installs no dependency. To use
 * the client's middleware too, pass `upstashStore(redis)`.
 *
 * @throws HoldfastError `invalid-argument` for any other value.
 */
export function resolveLocks<Locks extends Mutexes>(
  className: string,
  source: LockSource<Locks>,
  create: (maker: string, options: LocksOptions) => Locks,
): Locks {
  const given = Object(source) as Partial<Locks & Store & RestEndpoint & Client>;
  if (typeof given.acquire === "function" && typeof given.tryAcquire === "function") return source as Locks;
  if (typeof given.run === "function") return create(className, { store: source as Store });
  const { baseUrl, headers } = given.client ?? {};
  const token = /^Bearer (.+)$/.exec(headers?.authorization ?? "")?.[1];
  // A client without credentials, as in a build, has an empty URL and the token "undefined".
  if (typeof given.pipeline === "function" && baseUrl !== undefined)
    return create(className, {
      store: restStore({ url: baseUrl, token: token === "undefined" ? "" : token }),
    });
  if ("url" in given || "token" in given)
    return create(className, { store: restStore({ url: given.url, token: given.token }) });
  throw wrongClient(
    `${className} needs a client of @upstash/redis with a URL and a token, { url, token }, locks, or a store, such as ` +
      "upstashStore(client) of holdfast/upstash or ioredisStore(client) of holdfast/redis",
    source,
  );
}

interface Client {
  readonly pipeline: unknown;
  readonly client: { readonly baseUrl?: string; readonly headers?: Readonly<Record<string, string>> };
}

/**
 * Tries once, then waits `waitMs` in the queue if the lock is busy.
 *
 * The originals limit the number of tries, not the time. The first request is therefore not part of `waitMs`: opening a
 * connection alone could take longer than a wait of a few hundred milliseconds.
 *
 * @throws as `acquire`: `timeout` if the lock stayed busy, `unavailable` if the store does not answer.
 */
export async function tryThenWait(
  acquire: (waitMs: number) => Promise<Lease>,
  waitMs: number,
): Promise<Lease> {
  let busy: unknown;
  try {
    return await acquire(0);
  } catch (error) {
    if (!hasCode(error, "timeout") || waitMs <= 0) throw error;
    busy = error;
  }
  const started = systemClock.now();
  try {
    return await acquire(waitMs);
  } catch (error) {
    // The last request may have failed only because the wait ended. Report the busy lock instead.
    const cutShort = hasCode(error, "unavailable") && systemClock.now() - started >= waitMs;
    throw cutShort ? busy : error;
  }
}
