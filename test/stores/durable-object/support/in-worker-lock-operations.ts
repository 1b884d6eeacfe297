import { createLocks, type Store } from "../../../../packages/sdk/core/index.ts";
import { createOnce } from "../../../../packages/sdk/cron/index.ts";
import {
  durableObjectStore,
  type HoldfastBinding,
} from "../../../../packages/sdk/stores/durable-object/index.ts";
import { hold, type ObservedLease } from "./hold-and-record-lease.ts";
import { callEach } from "./module-scope-clients.ts";

export type InWorkerMethods = ReturnType<typeof inWorkerMethods>;

/** All requests share one store, as in a real app. */
let sharedStore: Store | undefined;

/** Operations whose clients run inside the Worker, using the real binding. */
export function inWorkerMethods(
  env: { readonly HOLDFAST: HoldfastBinding },
  waitUntil: (promise: Promise<unknown>) => void,
) {
  sharedStore ??= durableObjectStore(env.HOLDFAST);
  const store = sharedStore;
  return {
    hold: (namespace: string, name: string, permits: number): Promise<ObservedLease> =>
      hold(createLocks({ store, namespace, waitUntil }), name, permits),

    /** Returns the ID of the call whose function ran. */
    once: async (namespace: string, key: string, id: string) =>
      (await createOnce({ store, namespace, waitUntil })(key, () => id, { waitMs: 50_000 })).result,

    callEach,

    /** Inspects a lock through the named binding. `"stub"` passes an object stub instead. */
    async inspectWith(name: string) {
      const stub = env.HOLDFAST.get(env.HOLDFAST.idFromName("any") as never);
      const binding = name === "stub" ? stub : Reflect.get(env, name);
      return createLocks({ store: durableObjectStore(binding), waitUntil }).inspect("name");
    },
  };
}
