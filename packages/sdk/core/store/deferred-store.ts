import type { Store } from "./store.ts";

/** What a store over one REST endpoint can do. */
export type EndpointStore = Store & Required<Pick<Store, "subscribe" | "scan">>;

/**
 * A store that is created by its first call. Builds import modules without their secrets, and a program may load its
 * variables after its imports, so a missing one must not fail earlier. If `create` throws, the call rejects with that
 * error and the next one tries again.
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
