import type { Context, Env } from "hono";
import type { Store } from "../../core/index.ts";
import { isWorkerd } from "../../core/request-scope.ts";
import type { ConnectionOptions, Platform } from "../connection.ts";

/** The store for the middleware's state. */
export interface StoreOptions<E extends Env> extends Pick<ConnectionOptions<[]>, "namespace" | "waitUntil"> {
  /**
   * The database, or a function that returns it for a request. A Worker needs the function for a store that uses its
   * bindings. Default: `restStore()`, which finds the usual variables, in a Worker those of `c.env`.
   */
  readonly store: Store | ((c: Context<E>) => Store);
}

/** Without a store, `restStore()` finds the usual variables: those of `env`, in a Worker those of `c.env`. */
export type DefaultStoreOptions<E extends Env> = Omit<ConnectionOptions<[c: Context<E>]>, "store"> & {
  readonly store?: never;
};

export function platformOf(c: Context): Platform {
  // Elsewhere `c.env` has objects of the server, and no variables.
  return { env: isWorkerd() ? c.env : undefined, waitUntil: waitUntilOf(c) };
}

/** `undefined` in processes that outlive their requests. */
export function waitUntilOf(c: Context): ((work: Promise<unknown>) => void) | undefined {
  try {
    const { executionCtx } = c;
    return (work) => executionCtx.waitUntil(work);
  } catch {
    // Hono throws without an execution context.
    return undefined;
  }
}
