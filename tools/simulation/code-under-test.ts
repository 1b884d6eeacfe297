import type * as core from "../../packages/sdk/core/index.ts";
import type * as cron from "../../packages/sdk/cron/index.ts";
import type { Joining, Subject } from "./lock-implementation.ts";
import { PRIMITIVES } from "./primitives.ts";
import { watchServer } from "./server-states.ts";
import { sharded } from "./shards.ts";
import { createUpdates } from "./updates.ts";

/** The code under test: the real source or a mutant. */
export type Code = Pick<
  typeof core,
  "createGuard" | "createLocks" | "foundQuorum" | "quorumStore" | "restStore" | "systemClock"
> &
  Pick<typeof cron, "createCron" | "createOnce">;

export const NAMESPACE = "sim";
/** A few round trips for the slowest client. */
export const PROMPT_MS = 1000;
/** The longest message delay or request timeout, plus a margin. */
export const FELT_MS = 6000;
/** A response takes up to 45 ms. A multi-lock lease may need two more round trips for its last lock. */
const TRAVEL_MS = 300;
/** One second plus a round trip, and another round trip if the server lost its scripts. */
const RECOVERY_MS = 1200;
/** The time limit for a request, including retries, plus a margin. */
const TRY_MS = 5500;
/** The default request size limit of proxies. */
const MAX_REQUEST_BYTES = 2 ** 20;
const VALUES_KEPT_MS = 60_000;

type Own = Pick<Joining, "client" | "random"> & Partial<Pick<Joining, "record">>;

/** Creates this client's store for each server. */
export function connect(sdk: Pick<Code, "restStore">, { client, random, record }: Own): core.Store[] {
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
  sdk: Pick<Code, "createLocks">,
  store: core.Store,
  { client, record }: Own,
  hear?: core.EventListener,
): core.Locks {
  const onEvent = (event: core.LockEvent) => {
    if (event.type === "extended") record?.renewed(event.name, event.fence);
    hear?.(event);
  };
  return sdk.createLocks({ store, clock: client.clock, namespace: NAMESPACE, onEvent });
}

export function holdfast(sdk: Pick<Code, "createGuard" | "createLocks" | "restStore">): Subject {
  const updates = createUpdates();
  return {
    connect(joining) {
      const { clock } = joining.client;
      const stores = connect(sdk, joining);
      const store = stores.length > 1 ? sharded(stores) : (stores[0] as core.Store);
      const elsewhere = sdk.createLocks({ store, clock, namespace: "other" });
      const guard = sdk.createGuard({ store, clock, keepMs: VALUES_KEPT_MS });
      let locks = openLocks(sdk, store, joining);
      return {
        choose(habits, random) {
          const choice = PRIMITIVES[joining.primitive](locks, habits, random);
          return joining.primitive === "update" ? updates.choose(locks, choice, stores.length) : choice;
        },
        adopt: (json, options) => locks.adopt(json, options),
        nestElsewhere: (held) => elsewhere.acquire(held.name, { within: held as core.Lease }),
        write: ({ name, fence }, value) => guard.set(name, value, { fence, ttlMs: VALUES_KEPT_MS }),
        restart() {
          const old = locks;
          locks = openLocks(sdk, store, joining);
          return old.close();
        },
      };
    },
    measures: {
      promptMs: PROMPT_MS,
      aftermathMs: FELT_MS,
      travelMs: TRAVEL_MS,
      recoveryMs: RECOVERY_MS,
      tryMs: TRY_MS,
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
