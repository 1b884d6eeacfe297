import type { ManualClock } from "../../packages/dev/testing/index.ts";
import { type Clock, sleep } from "../../packages/sdk/core/clock.ts";
import type { Reply, Store } from "../../packages/sdk/core/index.ts";
import { createStore, type SendOutcome, type Transport } from "../../packages/sdk/core/store/index.ts";

export const OUTAGES = ["refused", "503", "failover", "lost requests", "lost replies"] as const;
export type Outage = (typeof OUTAGES)[number];

export interface Network {
  readonly roundTripMs: number;
  /** The outage, if any, affecting a request sent now. */
  readonly outage?: () => Outage | undefined;
}

const FAILURES: Partial<Record<Outage, SendOutcome>> = {
  refused: { retry: "network" },
  "503": { retry: "status" },
  failover: { error: "READONLY You can't write against a read only replica." },
};

/** A store that reaches `database` in virtual time, with default retries and timeouts but no subscriptions. */
export function slowStore(clock: Clock, { subscribe: _, ...database }: Store, network: Network): Store {
  const createSend =
    (execute: () => Promise<Reply>): Transport["send"] =>
    async (_commands, signal) => {
      const delay = (ms: number) => sleep(clock, ms, signal());
      const outage = network.outage?.();
      await delay(outage === "lost requests" ? Number.POSITIVE_INFINITY : network.roundTripMs / 2);
      const outcome = (outage && FAILURES[outage]) ?? { result: await execute() };
      await delay(outage === "lost replies" ? Number.POSITIVE_INFINITY : network.roundTripMs / 2);
      return [outcome];
    };
  return {
    ...database,
    run(script, keys, args, options) {
      const send = createSend(() => database.run(script, keys, args));
      return createStore({ send }, { clock }).run(script, keys, args, options);
    },
  };
}

/** Advances the clock by `forMs`. Returns "ok" or the call's error code, and when the call settled. */
export async function outcomeOf(clock: ManualClock, call: Promise<unknown>, forMs: number) {
  let result = { outcome: "still waiting", atMs: Number.POSITIVE_INFINITY };
  const settle = (outcome: string) => {
    result = { outcome, atMs: clock.now() };
  };
  call.then(
    () => settle("ok"),
    (error) => settle(error.code ?? String(error)),
  );
  await clock.advance(forMs);
  return result;
}
