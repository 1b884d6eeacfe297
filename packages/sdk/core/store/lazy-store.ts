import type { Store } from "./store.ts";

export type EndpointStore = Store & Required<Pick<Store, "subscribe" | "scan">>;

/**
 * Creates a store lazily, so a missing environment variable causes no error until first use. That matters because
 * builds import modules without secrets, and apps may load environment variables after their imports. If
 * `createEndpointStore` throws, the call rejects with that error and the next call tries again.
 */
export function createLazyStore(createEndpointStore: () => EndpointStore): Store {
  let cachedStore: EndpointStore | undefined;
  const getStore = () => {
    cachedStore ??= createEndpointStore();
    return cachedStore;
  };
  return {
    run: async (...args) => await getStore().run(...args),
    subscribe: async (...args) => await getStore().subscribe(...args),
    scan: async (...args) => await getStore().scan(...args),
    scriptsScan: true,
  };
}
