import type { Context, Env } from "hono";
import { atMost, systemClock } from "../../../sdk/core/clock.ts";
import { invalid } from "../../../sdk/core/errors.ts";
import type { Store } from "../../../sdk/core/index.ts";
import { isWorkerd } from "../../../sdk/core/request-scope.ts";
import { waitUntilOf } from "../context.ts";

/** The store for the middleware's state. */
export interface StoreOptions<E extends Env> {
  /**
   * The database, or a function that returns it for a request. Workers need that, since their bindings come with each
   * request.
   */
  readonly store: Store | ((c: Context<E>) => Store);
  /** Separates applications that share a database: 1 to 64 of A-Z a-z 0-9 _ . : - . Default `holdfast`. */
  readonly namespace?: string;
}

/** Without a store, `restStore()` finds the usual variables: in a Worker, those of `c.env`. */
export type DefaultStoreOptions = Pick<StoreOptions<Env>, "namespace"> & { readonly store?: never };

interface ClientOptions {
  readonly store?: Store;
  readonly env?: object;
  readonly namespace?: string;
  readonly waitUntil?: (work: Promise<unknown>) => void;
}

/**
 * On Workers, each request needs a client, since requests cannot share connections. Elsewhere all waiters share one.
 *
 * @param maker - The public function that was called.
 */
export function clientFor<E extends Env, T>(
  maker: string,
  options: StoreOptions<E> | DefaultStoreOptions,
  create: (options: ClientOptions) => T,
): (c: Context<E>) => T {
  const { store, namespace } = options;
  const common = namespace === undefined ? {} : { namespace };
  const shared = new WeakMap<object, T>();
  // Check the options when the app starts, unless the store depends on the request.
  if (typeof store !== "function" && "store" in options)
    shared.set(checkStore(maker, store), create({ store: store as Store, ...common }));

  function databaseOf(c: Context<E>): Pick<ClientOptions, "store" | "env"> {
    if (store !== undefined)
      return { store: checkStore(maker, typeof store === "function" ? store(c) : store) };
    return isWorkerd() ? { env: c.env as object } : {};
  }

  return (c) => {
    const database = databaseOf(c);
    const waitUntil = waitUntilOf(c);
    if (waitUntil) return create({ ...database, ...common, waitUntil });
    const identity = database.store ?? database.env ?? options;
    const client = shared.get(identity) ?? create({ ...database, ...common });
    shared.set(identity, client);
    return client;
  };
}

function checkStore(maker: string, store: Store | undefined): Store {
  if (typeof store?.run === "function") return store;
  throw invalid(`${maker}: store must be a store, such as restStore({ url, token }).`);
}

/** How long a response waits for the store after the work is done, so that its caller has it within a second. */
const PATIENCE_MS = 700;

/** Resolves when the work has settled, or soon without it. The work continues. */
export async function briefly(work: Promise<unknown>): Promise<void> {
  await atMost(systemClock, PATIENCE_MS, work, undefined).catch(() => {});
}
