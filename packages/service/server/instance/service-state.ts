import { createLocks, HoldfastError, restStore, type Store } from "@holdfast/sdk";
import type { ValidatedOptions } from "../options/options.ts";
import { checkOptions, type LockServiceOptions, OPTION_NAMES } from "../options/options.ts";
import { misconfigured } from "../problem-response.ts";
import { BoundedMap } from "./bounded-map.ts";
import type { QuorumNodes } from "./quorum-nodes.ts";
import { createQuorumNodes } from "./quorum-nodes.ts";
import { RedisClient } from "./redis-client.ts";

/** State for one set of options. It has no connections or timers, so requests can share it. */
export interface Service {
  readonly options: ValidatedOptions;
  /** The database. Each request opens its own connections. */
  readonly store: Store & Required<Pick<Store, "subscribe">>;
  readonly nodes: QuorumNodes | undefined;
  readonly redis: RedisClient;
  /** On a quorum, the store's cleanup continues after the response. */
  lockStore(waitUntil: (promise: Promise<unknown>) => void): Store;
  /** The namespace for a tenant's locks. The service's own keys start with `<namespace>:svc:`. */
  namespaceOf(owner: { readonly tenant?: string | undefined }): string;
}

/** Maximum number of cached services. An app normally has fewer. An evicted service is recreated on demand. */
const MAX_CACHED_SERVICES = 32;

/**
 * Services, keyed by their serialized options. Edge runtimes don't let requests share connections. Requests can still
 * share a service there, because its stores open separate connections for each request.
 */
const servicesByJson = /* @__PURE__ */ new BoundedMap<string, Service>(MAX_CACHED_SERVICES);
/** Keyed by options object, to avoid serializing the options on every request. */
const serviceByOptions = /* @__PURE__ */ new WeakMap<LockServiceOptions, Service>();

export function getService(options: LockServiceOptions): Service {
  const cachedService = serviceByOptions.get(options);
  if (cachedService) return cachedService;
  const key = JSON.stringify(options);
  const service = servicesByJson.get(key) ?? createService(options);
  servicesByJson.set(key, service);
  serviceByOptions.set(options, service);
  return service;
}

export function memoizePerService<T>(create: (service: Service) => T): (service: Service) => T {
  const valueByService = new WeakMap<Service, T>();
  return (service) => {
    const value = valueByService.get(service) ?? create(service);
    valueByService.set(service, value);
    return value;
  };
}

export function mapPerService<V>(maxSize: number): (service: Service) => Map<string, V> {
  return memoizePerService(() => new BoundedMap<string, V>(maxSize));
}

function createService(rawOptions: LockServiceOptions): Service {
  const options = checkOptions(rawOptions);
  const { redis, acks, namespace } = options;
  const nodes = createQuorumNodes(options);
  try {
    const store = restStore({ ...redis, ...(acks !== undefined && { acks }) }) as Service["store"];
    createLocks({ store, namespace }); // validates the namespace
    return {
      options,
      store,
      nodes,
      lockStore: (waitUntil) => nodes?.storeFor(waitUntil) ?? store,
      redis: new RedisClient(redis),
      namespaceOf: ({ tenant }) => (tenant === undefined ? namespace : `${namespace}.${tenant}`),
    };
  } catch (error) {
    // An SDK error about invalid settings is the operator's mistake, not the caller's.
    if (!(error instanceof HoldfastError)) throw error;
    const optionNames = OPTION_NAMES;
    throw misconfigured(
      `${optionNames.url}, ${optionNames.token}, ${optionNames.acks} or ${optionNames.namespace} is invalid: ${error.message}`,
    );
  }
}
