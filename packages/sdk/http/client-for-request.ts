import { invalid } from "../core/errors.ts";
import { withNamespaceCheck } from "../core/store/check-namespace-variable.ts";
import type { Store } from "../core/store/store.ts";
import { wrongClient } from "../core/store/wrong-redis-client-error.ts";

type WaitUntil = (backgroundPromise: Promise<unknown>) => void;

/** Options that select the database. Callbacks receive the handler's arguments. */
export interface ConnectionOptions<Args extends readonly unknown[]> {
  /**
   * The store, or a function that returns one per request. Default: `restStore()`, configured from the standard
   * environment variables.
   */
  readonly store?: Store | ((...args: Args) => Store);
  /**
   * Environment variables that configure the default store, or a function that returns them per request. Default: the
   * handler's `env` in a Worker, or the process environment elsewhere.
   */
  readonly env?: object | ((...args: Args) => object);
  /**
   * Isolates applications that share a database. Must be 1 to 64 characters from A-Z a-z 0-9 _ . : - . Default:
   * `HOLDFAST_NAMESPACE` if the database is configured through environment variables, otherwise `holdfast`.
   */
  readonly namespace?: string;
  /**
   * Keeps background work running after the response. Default: the platform's `waitUntil`, such as a Worker's
   * `ctx.waitUntil` or the one Vercel provides. If your framework hides `ctx`, pass `waitUntil` from
   * `cloudflare:workers`.
   */
  readonly waitUntil?: WaitUntil;
}

export interface PlatformContext {
  readonly env?: object | undefined;
  readonly waitUntil?: WaitUntil | undefined;
}

interface ClientOptions {
  readonly store?: Store;
  readonly env?: object;
  readonly namespace?: string;
  readonly waitUntil?: WaitUntil;
}

/**
 * A request with its own `waitUntil` needs its own client. All other requests share a client and its event streams.
 *
 * @param apiName - The public function that was called.
 * @throws HoldfastError `invalid-argument` for invalid options, unless the database depends on the request.
 */
export function createClientResolver<Args extends readonly unknown[], T>(
  apiName: string,
  options: ConnectionOptions<Args>,
  createClient: (apiName: string, options: ClientOptions) => T,
): (args: Args, platformContext: PlatformContext) => T {
  const { store, env, namespace, waitUntil } = options;
  const commonOptions = { ...(namespace !== undefined && { namespace }), ...(waitUntil && { waitUntil }) };
  const sharedClients = new WeakMap<object, T>();
  if ("store" in options && env !== undefined)
    throw invalid(
      `${apiName} takes the "store" or "env" option, not both: "env" only configures the default store.`,
    );
  if (typeof store !== "function" && "store" in options)
    sharedClients.set(
      checkStore(apiName, store),
      createClient(apiName, { store: store as Store, ...commonOptions }),
    );

  function resolveStoreOptions(
    args: Args,
    platformContext: PlatformContext,
  ): Pick<ClientOptions, "store" | "env"> {
    if (store !== undefined)
      return { store: checkStore(apiName, typeof store === "function" ? store(...args) : store) };
    const envVariables: object | undefined =
      typeof env === "function" ? env(...args) : (env ?? platformContext.env);
    return envVariables === undefined ? {} : { env: envVariables };
  }

  return (args, platformContext) => {
    const storeOptions = resolveStoreOptions(args, platformContext);
    const create = (platformOptions?: Pick<ClientOptions, "waitUntil">): T =>
      createClient(apiName, {
        ...(storeOptions.store
          ? { store: withNamespaceCheck(apiName, storeOptions.store, namespace, platformContext.env) }
          : storeOptions),
        ...platformOptions,
        ...commonOptions,
      });
    if (platformContext.waitUntil) return create({ waitUntil: platformContext.waitUntil });
    const cacheKey = storeOptions.store ?? storeOptions.env ?? options;
    const client = sharedClients.get(cacheKey) ?? create();
    sharedClients.set(cacheKey, client);
    return client;
  };
}

function checkStore(apiName: string, store: Store | undefined): Store {
  if (typeof store?.run === "function") return store;
  throw wrongClient(`${apiName}: store must be a Holdfast store, such as restStore({ url, token })`, store);
}
