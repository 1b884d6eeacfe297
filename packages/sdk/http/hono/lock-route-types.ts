import type { Context, Env } from "hono";
import type { Lease } from "../../core/index.ts";
import type { NotInferred } from "../../runs/no-infer.ts";
import type { RouteLocks } from "./respond-under-lock.ts";
import type { DefaultStoreOptions, StoreOptions } from "./store-options.ts";

interface LockTimingOptions {
  /** Lease duration, renewed until the response ends. Range: 10 to 86,400,000 ms. Default: 30,000. */
  readonly ttlMs?: number;
  /** How long to wait for the lock. Default: 0, which immediately returns 409 with Retry-After. */
  readonly waitMs?: number;
  /**
   * How long the client waits for the handler before getting a 504, excluding `waitMs`. The handler keeps running under
   * the lock. Range: 1 to 86,400,000 ms. Default: unlimited.
   */
  readonly timeoutMs?: number;
  /** Maximum time to hold the lock, including sending the response body. Up to 86,400,000 ms. Default: 300,000. */
  readonly maxHoldMs?: number;
}

/** Options for where locks are stored and how long they're held. */
export type LockRouteOptions<E extends Env = Env> = LockTimingOptions &
  (
    | StoreOptions<E>
    | DefaultStoreOptions<E>
    | {
        /** An existing locks client, such as the lock service's, to use instead of a store. */
        readonly locks: RouteLocks | ((c: Context<E>) => RouteLocks);
        readonly store?: undefined;
      }
  );

/** Variables in `c.var` for the handler of {@link lockRoute}. */
export interface LockRouteVariables {
  /** The lease. `signal` aborts when the lock is lost. Send `fence` with each write. */
  lease: Lease;
}

// `C` is the context that Hono expects at the call site. TypeScript passes it on to a wrapper's arguments only through
// conditional types, and only if nothing else is inferred from the wrapper's result.

// biome-ignore lint/suspicious/noExplicitAny: Hono's own defaults
export type AnyContext = Context<any, any, any>;

export type RouteResult = Response | Promise<Response>;

/** A lock name, or a function that returns one per request. */
export type NameFor<C> = string | (C extends unknown ? (c: C) => string | Promise<string> : never);

/** The options, with the route's context in their callbacks. */
export type OptionsFor<C> =
  C extends Context<infer E, infer _Path, infer _Input> ? LockRouteOptions<E> : never;

/** A handler that gets the route's context, plus `c.var.lease`. */
export type HandlerFor<C, Result> =
  C extends Context<infer E, infer Path, infer Input>
    ? (c: Context<E & { Variables: LockRouteVariables }, Path, Input>) => Result
    : never;

/** The wrapped handler, which keeps the response's type for Hono's RPC client. */
export type LockedRoute<C, Result> = (c: C) => Promise<Awaited<NotInferred<Result>>>;
