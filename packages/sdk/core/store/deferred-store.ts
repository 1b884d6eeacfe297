import type { Store } from "./store.ts";

export type EndpointStore = Store & Required<Pick<Store, "subscribe" | "scan">>;

/**
 * Creates a store lazily, so a missing environment variable causes no error until first use. That matters because
 * builds import modules without secrets, and apps may load environment variables after their imports. If `create`
 * throws, the call rejects with that error and the next call tries again.
 */
export function deferredStore(create: () => EndpointStore): Store {
  let created: EndpointStore | undefined;
  const store = () => {
    created ??= create();
    return created;
  };
  return {
    run: async (...args) => await store().run(...args),
    subscribe: async (...args) => await store().subscribe(...args),
    scan: async (...args) => await store().scan(...args),
    scriptsScan: true,
  };
}
