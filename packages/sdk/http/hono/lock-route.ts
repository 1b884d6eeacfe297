import type { Context, Env, MiddlewareHandler, Next } from "hono";
import { checkKnown, checkMs } from "../../core/check.ts";
import { sleep, systemClock } from "../../core/clock.ts";
import { invalid } from "../../core/errors.ts";
import { type Lease, LockLostError } from "../../core/index.ts";
import { createMutexesFor } from "../../core/kinds/mutexes.ts";
import { beginWork } from "../../core/lease/begin-work.ts";
import { trueLoss } from "../../core/lease/true-loss.ts";
import type { AcquireOptions } from "../../core/mutex/index.ts";
import { withResolvers } from "../../runs/with-resolvers.ts";
import { type ConnectionOptions, clientFor } from "../connection.ts";
import { problemFor, responseToDisconnected } from "../problem.ts";
import { briefly, checkTimeout, withTimeout } from "../time-limit.ts";
import { type DefaultStoreOptions, platformOf, type StoreOptions, waitUntilOf } from "./connection.ts";
import { discardBody, isTaken } from "./follow/body-end.ts";
import { type Handling, startHandling } from "./follow/handling.ts";
import { realContext } from "./follow/mounted.ts";
import { asRefusal, dropAnswer, refusalBeforeHandler } from "./refusal.ts";
import { sendUnderLock } from "./send-under-lock.ts";

interface Settings {
  /** The lease time. Renewed until the response has ended. 10 to 86,400,000 ms; default 30,000. */
  readonly ttlMs?: number;
  /** How long to wait for the lock. Default 0: 409 at once, with Retry-After. */
  readonly waitMs?: number;
  /**
   * How long the caller waits for the handler. Then it gets a 504, and the handler goes on under the lock. 1 to
   * 86,400,000 ms; default no limit.
   */
  readonly timeoutMs?: number;
  /** The longest time to hold the lock, response body included. At most 86,400,000 ms; default 300,000. */
  readonly maxHoldMs?: number;
}

/** The part of `Locks` that the middleware uses. */
export interface RouteLocks {
  /** Waits for the lock and returns its lease, like `locks.acquire`. */
  acquire(name: string, options: AcquireOptions): Promise<Lease>;
}

/** The store for the locks, and how long they are held. */
export type LockRouteOptions<E extends Env = Env> = Settings &
  (
    | StoreOptions<E>
    | DefaultStoreOptions<E>
    | {
        /** Existing locks instead of a store, such as those of the lock service. */
        readonly locks: RouteLocks | ((c: Context<E>) => RouteLocks);
        readonly store?: undefined;
      }
  );

/** The variables in `c.var` for handlers behind {@link lockRoute}. */
export interface LockRouteVariables {
  /** The lease. `signal` aborts when the lock is lost. Send `fence` with each write. */
  lease: Lease;
}

const KNOWN = [
  "store",
  "env",
  "namespace",
  "waitUntil",
  "locks",
  "ttlMs",
  "waitMs",
  "timeoutMs",
  "maxHoldMs",
];
const DAY_MS = 86_400_000;

/**
 * Runs the following handlers for one request at a time per name. The lock is released before the last byte of the
 * response is sent, so a caller with the response finds the lock free. If the store is silent by then, the response is
 * sent within a second, and releasing continues. If a timeout answers first, or the caller leaves a stream, the lock is
 * held until the handler and its response body have ended. Where other middleware hides that end, as by dropping a
 * stream, it is held for `maxHoldMs`.
 *
 * A caller that leaves a stream does not cancel it, so end an endless stream on `c.req.raw.signal`. Of a response that is
 * not marked as a stream, as `streamText` and `streamSSE` do, the first 64 KB are collected before they are sent. If the
 * lease is lost after that, `c.var.lease.signal` aborts, but the stream continues.
 *
 * It throws a Refusal, which Hono returns as a problem (RFC 9457) unless `app.onError` changes that: 409 with
 * Retry-After while another request holds the lock, 503 if the store is unavailable or the lock was lost while the
 * handler ran, 504 after `timeoutMs`.
 *
 * @param name - The lock's name, or a function that returns it for a request.
 * @throws HoldfastError `invalid-argument` for invalid options.
 * @example
 * ```ts
 * app.post("/invoices/:id/pay", lockRoute((c) => `invoice:${c.req.param("id")}`, { store }), (c) => pay(c, c.var.lease));
 * ```
 */
export function lockRoute<E extends Env = Env>(
  name: string | ((c: Context<E>) => string | Promise<string>),
  options: LockRouteOptions<E> = {},
): MiddlewareHandler<E & { Variables: LockRouteVariables }> {
  const { ttlMs = 30_000, waitMs = 0, maxHoldMs = 300_000 } = checkKnown(options, KNOWN, "lockRoute option");
  checkMs("maxHoldMs", maxHoldMs, 1, DAY_MS);
  const terms: AcquireOptions = { ttlMs: Math.min(ttlMs, maxHoldMs), waitMs, renew: { maxHoldMs } };
  const timeoutMs = checkTimeout(options.timeoutMs);
  const locksFor = lockClients(options);

  return async (given, next) => {
    const c = realContext(given) as unknown as Context<E & { Variables: LockRouteVariables }>;
    const context = c as unknown as Context<E>;
    const wasAnswered = c.finalized;
    const chosen = typeof name === "function" ? await name(context) : name;
    let lease: Lease;
    try {
      lease = await locksFor(context).acquire(chosen, { ...terms, signal: c.req.raw.signal });
    } catch (error) {
      const disconnectedResponse = responseToDisconnected(c.req.raw, error);
      if (disconnectedResponse) return disconnectedResponse;
      throw refusalBeforeHandler(problemFor(error, "held"));
    }
    const release = releaseOnce(c, lease);
    // A timeout in front has answered while this request waited. The caller will try again.
    if (c.finalized && !wasAnswered) {
      await release();
      // Hono drops this response, but `idempotency` learns from it that nothing was done.
      return new Response(null, { status: 408 });
    }
    c.set("lease", lease);
    try {
      await handleUnderLock(c, next, { lease, release, timeoutMs });
    } catch (error) {
      if (!(error instanceof LockLostError && error === lease.signal.reason)) throw error;
      dropAnswer(c)
        ?.body?.cancel()
        .catch(() => {});
      throw asRefusal(problemFor(error, "held"));
    }
  };
}

interface Hold {
  readonly lease: Lease;
  readonly release: () => Promise<void>;
  readonly timeoutMs: number | undefined;
}

/** The lock ends with the work, which may be after the caller has a response. */
async function handleUnderLock(c: Context, next: Next, { lease, release, timeoutMs }: Hold): Promise<void> {
  let handling: Handling;
  try {
    handling = await beginWork(lease, () => startHandling(c, next));
  } catch (error) {
    await release();
    throw refusalBeforeHandler(problemFor(error, "held"));
  }
  const { answeredEarly, ended, returned } = handling;
  // Work whose end cannot be seen keeps the lock for `maxHoldMs`.
  async function releaseAfterUnsent(): Promise<void> {
    const { mayStillRun, isResponseHidden, ownResponse } = await ended;
    if (mayStillRun || isResponseHidden) return;
    // `idempotency` may want to store the handler's response. It takes its copy first.
    await sleep(systemClock, 0);
    if ((await discardBody(ownResponse, trueLoss(lease))) === "ended") await release();
  }
  /** A middleware may have replaced a response whose body is still being written. */
  async function releaseAfterSent(): Promise<void> {
    const { ownResponse } = await ended;
    // A middleware that has taken the handler's body has passed it on in the one that was sent.
    if ((await discardBody(ownResponse, trueLoss(lease))) !== "cancelled") await release();
  }
  const end = await withTimeout(timeoutMs, Promise.race([answeredEarly, ended])).catch((error: unknown) => {
    void releaseAfterUnsent();
    throw asRefusal(error);
  });
  // The caller has its response. An `idempotency` in front takes its copy only after this middleware has returned.
  if (!end || end.isOvertaken) {
    void releaseAfterUnsent();
    return returned;
  }
  // If a timeout in front returns after the handler, Hono sends the handler's response at once.
  if (end.hasRejected || end.mayStillRun || isTaken(c.res)) {
    await briefly(releaseAfterUnsent());
    return returned;
  }
  try {
    const lost = trueLoss(lease);
    lost.throwIfAborted();
    await sendUnderLock(c, lost, () => briefly(releaseAfterSent()));
  } catch (error) {
    await release();
    throw error;
  }
}

function lockClients<E extends Env>(options: LockRouteOptions<E>): (c: Context<E>) => RouteLocks {
  if (options.store !== undefined || !("locks" in options)) {
    const client = clientFor("lockRoute", options as ConnectionOptions<[c: Context<E>]>, createMutexesFor);
    return (c) => client([c], platformOf(c));
  }
  const { locks } = options;
  if (typeof locks === "function") return locks;
  if (typeof locks?.acquire !== "function")
    throw invalid("locks must be a client of locks, such as createLocks(), or a function that returns one.");
  return () => locks;
}

/** Keeps the request alive until the lock is released or lost, since its timers renew the lease. */
function releaseOnce(c: Context, lease: Lease): () => Promise<void> {
  const ended = withResolvers();
  const end = () => ended.resolve();
  waitUntilOf(c)?.(ended.promise);
  let released: Promise<void> | undefined;
  function endUnlessReleasing(): void {
    if (!released) end();
  }
  lease.signal.addEventListener("abort", endUnlessReleasing, { once: true });
  return () => {
    // A failed release continues in the background, or the lease expires.
    released ??= lease.release().then(end, end);
    return briefly(released);
  };
}
