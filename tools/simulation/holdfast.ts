import type * as core from "../../packages/sdk/core/index.ts";
import type * as cron from "../../packages/sdk/cron/index.ts";
import type { Joining, Subject } from "./clients.ts";
import { PRIMITIVES } from "./primitives.ts";
import { watchServer } from "./server-states.ts";

/** The code under test: the sources, or a mutant. */
export type Code = Pick<typeof core, "createLocks" | "foundQuorum" | "quorumStore" | "restStore"> &
  Pick<typeof cron, "createCron" | "createOnce">;

export const NAMESPACE = "sim";
/** Some round trips of the slowest client. */
export const PROMPT_MS = 1000;
/** The longest delay of a message or timeout of a request, with a margin. */
export const FELT_MS = 6000;

type Own = Pick<Joining, "client" | "random"> & Partial<Pick<Joining, "record">>;

/**
 * A client's own SDK.
 *
 * @param over - Combines the stores of all servers.
 */
export function connect(
  sdk: Pick<Code, "createLocks" | "restStore">,
  { client, random, record }: Own,
  over: (stores: core.Store[]) => core.Store = ([store]) => store as core.Store,
  hear?: core.EventListener,
): core.Locks {
  const { urls, fetch, clock } = client;
  const timeoutMs = Math.ceil(random.magnitude(300, 5000));
  const stores = urls.map((url) => sdk.restStore({ url, token: "token", fetch, clock, timeoutMs }));
  const onEvent = (event: core.LockEvent) => {
    if (event.type === "extended") record?.renewed(event.name, event.fence);
    hear?.(event);
  };
  return sdk.createLocks({ store: over(stores), clock, namespace: NAMESPACE, onEvent });
}

export function holdfast(sdk: Pick<Code, "createLocks" | "restStore">): Subject {
  return {
    connect(joining) {
      const locks = connect(sdk, joining);
      return (names, random) => PRIMITIVES[joining.primitive](locks, names, random);
    },
    measures: {
      promptMs: PROMPT_MS,
      aftermathMs: FELT_MS,
      handsOn: true,
      placesEnd: true,
    },
    watch: (simulation, write) => watchServer(simulation, NAMESPACE, write),
  };
}
