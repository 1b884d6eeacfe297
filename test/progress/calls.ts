import { createLocks, type Locks, LockTimeoutError, type Store } from "../../packages/sdk/core/index.ts";
import {
  type Cron,
  type CronRunOptions,
  createCron,
  createOnce,
  type Once,
} from "../../packages/sdk/cron/index.ts";
import { idempotent } from "../../packages/sdk/http/fetch/idempotent.ts";

/** One caller's clients. */
export interface Clients {
  readonly locks: Locks;
  readonly once: Once;
  readonly cron: Cron;
}

/** @param locks - A client to share, which makes `once` and jobs send a request for each step. */
export function clientsFor(store: Store, locks?: Locks): Clients {
  const options = { store, ...(locks && { locks }) };
  return { locks: locks ?? createLocks({ store }), once: createOnce(options), cron: createCron(options) };
}

export type Work = (run?: { readonly interrupted: boolean }) => unknown;

export interface Call {
  /** Whether all callers share one run of the work. */
  readonly deduplicates: boolean;
  /** Doesn't wait for a busy lock, because a call that waits gets a second chance. */
  send(clients: Clients, name: string, work: Work, signal: AbortSignal): Promise<unknown>;
}

function ignoreBusyLock(error: unknown): void {
  if (!(error instanceof LockTimeoutError)) throw error;
}

const jobWith = (options: Partial<CronRunOptions>): Call => ({
  deduplicates: true,
  send: ({ cron }, job, work, signal) => cron.run({ job, occurrence: "first", signal, ...options }, work),
});

export const CALLS: Readonly<Record<string, Call>> = {
  tryAcquire: {
    deduplicates: false,
    async send({ locks }, name, work, signal) {
      await using lease = await locks.tryAcquire(name, { signal });
      if (lease) await work();
    },
  },
  request: {
    deduplicates: false,
    send: ({ locks }, name, work, signal) =>
      locks.request(name, { waitMs: 0, signal }, () => work()).catch(ignoreBusyLock),
  },
  once: {
    deduplicates: true,
    send: ({ once }, key, work, signal) => once(key, work, { waitMs: 0, signal }).catch(ignoreBusyLock),
  },
  // After an interruption, this wrapper never calls its handler.
  idempotent: {
    deduplicates: true,
    send({ once }, key, work, signal) {
      const handler = idempotent(async () => Response.json({ result: await work() }), {
        once: () => once,
        scope: () => "ann",
        waitMs: 0,
      });
      return handler(
        new Request("http://app/", { method: "POST", headers: { "idempotency-key": key }, signal }),
      );
    },
  },
  "a job": jobWith({}),
  "a job with one attempt": jobWith({ attempts: 1 }),
};
