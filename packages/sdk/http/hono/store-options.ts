import type { Context, Env } from "hono";
import type { Store } from "../../core/index.ts";
import { isWorkerd } from "../../core/request-scope.ts";
import type { ConnectionOptions, PlatformContext } from "../client-for-request.ts";

/** The store for the middleware's state. */
export interface StoreOptions<E extends Env> extends Pick<ConnectionOptions<[]>, "namespace" | "waitUntil"> {
  /**
   * The store, or a function that returns one per request. In a Worker, use a function if the store needs bindings.
   * Default: `restStore()`, configured from the standard environment variables (`c.env` in a Worker).
   */
  readonly store: Store | ((c: Context<E>) => Store);
}

/**
 * Options for the default `restStore()`, which reads the standard environment variables from `env`, or `c.env` in a
 * Worker.
 */
export type DefaultStoreOptions<E extends Env> = Omit<ConnectionOptions<[c: Context<E>]>, "store"> & {
  readonly store?: never;
};

export function getPlatformContext(c: Context): PlatformContext {
  // Outside Workers, `c.env` holds server objects instead of environment variables.
  return { env: isWorkerd() ? c.env : undefined, waitUntil: waitUntilOf(c) };
}

/** Returns `waitUntil`, or `undefined` in processes that outlive their requests. */
export function waitUntilOf(c: Context): ((promise: Promise<unknown>) => void) | undefined {
  try {
    const { executionCtx } = c;
    return (promise) => executionCtx.waitUntil(promise);
  } catch {
    // Hono throws without an execution context.
    return undefined;
  }
}
