import { createLocks } from "holdfast";
import { cloudflareCron } from "holdfast/cron/platforms";
import { createOnce } from "holdfast/once";
import { sleep, type WaitUntil } from "../../edge/workers/create-worker.ts";
import { METER_URL } from "./billed-usage-meter.ts";
import { type Connection, connect, type Env, type StoreName } from "./stores.ts";

// A Worker that runs the same operations on either store. Each request creates its own client.

export { MeteredObject } from "./billed-usage-meter.ts";

export type Operations = ReturnType<typeof createOperations>;

export interface OperationRequest {
  readonly store: StoreName;
  readonly rttMs: number;
  readonly use: keyof Operations;
  readonly args: readonly unknown[];
}

function createOperations({ store, roundTrips }: Connection, { HOLDFAST }: Env, waitUntil: WaitUntil) {
  const locks = createLocks({ store, waitUntil });
  return {
    // These three return the number of round trips before the callback starts.
    lock: (name: string) => locks.request(name, roundTrips),
    once: async (key: string) => (await createOnce({ store, waitUntil })(key, roundTrips)).result,
    async cron(job: string, scheduledTime: number) {
      let roundTripsBeforeJob: number | undefined;
      const callback = () => {
        roundTripsBeforeJob = roundTrips();
      };
      await cloudflareCron(job, callback, { store })({ cron: "* * * * *", scheduledTime }, {}, { waitUntil });
      if (roundTripsBeforeJob === undefined) throw new Error("the job has not run");
      return roundTripsBeforeJob;
    },

    /** Returns the latency of one read-only request, in milliseconds. */
    async ping(name: string) {
      const startedAt = Date.now();
      await locks.inspect(name);
      return Date.now() - startedAt;
    },

    /** Waits for the lock and returns the interval it was held. */
    hold: (name: string, holdMs: number) =>
      locks.request(name, { waitMs: 60_000 }, async () => {
        const from = Date.now();
        await sleep(holdMs);
        return { from, until: Date.now() };
      }),

    /** Repeatedly acquires and releases a lock until the deadline, and returns the count. */
    async repeat(name: string, deadline: number) {
      let grants = 0;
      do {
        await locks.request(name, () => grants++);
      } while (Date.now() < deadline);
      return grants;
    },

    takeUsage: async () => (await HOLDFAST.get(HOLDFAST.idFromName("holdfast")).fetch(METER_URL)).json(),
  };
}

export default {
  /** Waits for background work before responding, so the meters are complete. */
  async fetch(request: Request, env: Env): Promise<Response> {
    const { store, rttMs, use, args } = (await request.json()) as OperationRequest;
    const background: Promise<unknown>[] = [];
    const operations = createOperations(
      connect(store, env, rttMs),
      env,
      (promise) => void background.push(promise),
    );
    const result = await (operations[use] as (...args: readonly unknown[]) => Promise<unknown>)(...args);
    for (const promise of background) await promise;
    return Response.json(result);
  },
};
