import type * as core from "../../packages/sdk/core/index.ts";
import type * as cron from "../../packages/sdk/cron/index.ts";
import type { ClientContext, LockImplementation } from "./lock-implementation.ts";
import { PRIMITIVES } from "./requests-by-lock-kind.ts";
import { shardedStore } from "./sharded-store.ts";
import { createUpdates } from "./update-workload.ts";
import { watchServer } from "./watch-server-state.ts";

/** The code under test: the real source or a mutant. */
export type CodeUnderTest = Pick<
  typeof core,
  "createGuard" | "createLocks" | "foundQuorum" | "quorumStore" | "restStore" | "systemClock"
> &
  Pick<typeof cron, "createCron" | "createOnce">;

export const NAMESPACE = "sim";
/** A few round trips for the slowest client. */
export const PROMPT_RESPONSE_MS = 1000;
/** The longest message delay or request timeout, plus a margin. */
export const FAULT_AFTERMATH_MS = 6000;
/** A response takes up to 45 ms. A multi-lock lease may need two more round trips for its last lock. */
const MAX_LATENCY_MS = 300;
/** One second plus a round trip, and another round trip if the server lost its scripts. */
const RECOVERY_MS = 1200;
/** The time limit for a request, including retries, plus a margin. */
const REQUEST_TIME_LIMIT_MS = 5500;
/** The default request size limit of proxies. */
const MAX_REQUEST_BYTES = 2 ** 20;
const VALUE_TTL_MS = 60_000;

type StoreContext = Pick<ClientContext, "client" | "random"> & Partial<Pick<ClientContext, "record">>;

/** Creates this client's store for each server. */
export function createStores(
  sdk: Pick<CodeUnderTest, "restStore">,
  { client, random, record }: StoreContext,
): core.Store[] {
  const { urls, clock } = client;
  const timeoutMs = Math.ceil(random.magnitude(300, 5000));
  const fetch: typeof globalThis.fetch = (input, init) => {
    const { length } = String(init?.body);
    if (length > MAX_REQUEST_BYTES) record?.report("limits", `a request had ${length} bytes`);
    return client.fetch(input, init);
  };
  return urls.map((url) => sdk.restStore({ url, token: "token", fetch, clock, timeoutMs }));
}

export function openLocks(
  sdk: Pick<CodeUnderTest, "createLocks">,
  store: core.Store,
  { client, record }: StoreContext,
  listener?: core.EventListener,
): core.Locks {
  const onEvent = (event: core.LockEvent) => {
    if (event.type === "extended") record?.renewed(event.name, event.fence);
    listener?.(event);
  };
  return sdk.createLocks({
    store,
    clock: client.clock,
    namespace: NAMESPACE,
    plainKeysNamespace: NAMESPACE,
    onEvent,
  });
}

export function holdfast(
  sdk: Pick<CodeUnderTest, "createGuard" | "createLocks" | "restStore">,
): LockImplementation {
  const updates = createUpdates();
  return {
    connect(context) {
      const { clock } = context.client;
      const stores = createStores(sdk, context);
      const store = stores.length > 1 ? shardedStore(stores) : (stores[0] as core.Store);
      const otherNamespaceLocks = sdk.createLocks({ store, clock, namespace: "other" });
      const guard = sdk.createGuard({ store, clock, keepMs: VALUE_TTL_MS });
      let locks = openLocks(sdk, store, context);
      return {
        choose(behavior, random) {
          const lockRequest = PRIMITIVES[context.primitive](locks, behavior, random);
          return context.primitive === "update"
            ? updates.choose(locks, lockRequest, stores.length)
            : lockRequest;
        },
        adopt: (json, options) => locks.adopt(json, options),
        nestInOtherNamespace: (held) =>
          otherNamespaceLocks.acquire(held.name, { within: held as core.Lease }),
        write: ({ name, fence }, value) => guard.set(name, value, { fence, ttlMs: VALUE_TTL_MS }),
        restart() {
          const oldLocks = locks;
          locks = openLocks(sdk, store, context);
          return oldLocks.close();
        },
      };
    },
    checkOptions: {
      promptMs: PROMPT_RESPONSE_MS,
      aftermathMs: FAULT_AFTERMATH_MS,
      travelMs: MAX_LATENCY_MS,
      recoveryMs: RECOVERY_MS,
      tryMs: REQUEST_TIME_LIMIT_MS,
      skipsDead: true,
      handsOn: true,
      placesEnd: true,
    },
    watch(simulation, recorder) {
      updates.watch(simulation, recorder);
      for (const server of simulation.servers) watchServer(simulation, server, NAMESPACE, recorder);
    },
  };
}
