import type { ExecutionContext } from "hono";
import { type Context, Hono } from "hono";
import type { H } from "hono/types";
import { cronCommands } from "../../../packages/sdk/client/cron/index.ts";
import type { Client, ClientOptions } from "../../../packages/sdk/client/index.ts";
import { Redlock } from "../../../packages/sdk/compat/redlock/index.ts";
import Redlock4 from "../../../packages/sdk/compat/redlock-4/index.ts";
import { Lock } from "../../../packages/sdk/compat/upstash-lock/index.ts";
import {
  type Clock,
  createLocks,
  lockedIfPossible,
  lockedResponse,
  type Store,
  systemClock,
} from "../../../packages/sdk/core/index.ts";
import { createMutexes } from "../../../packages/sdk/core/mutex/index.ts";
import { type Cron, createCron, createCronOver, createOnce } from "../../../packages/sdk/cron/index.ts";
import { cloudflareCron } from "../../../packages/sdk/cron/platforms/index.ts";
import { isFirst } from "../../../packages/sdk/first/index.ts";
import { idempotency, lockRoute } from "../../../packages/sdk/http/hono/index.ts";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { createLockManager } from "../../../packages/sdk/web-locks/index.ts";

export const PHASES = [
  "before the first reply",
  "while it's queued",
  "while it works",
  "during the release",
] as const;
export type Phase = (typeof PHASES)[number];

/** Half the default TTL, so a caller that has to wait for a lease to expire gives up first. */
export const WAIT_MS = 15_000;

export interface Connection {
  readonly store: Store;
  readonly waitUntil: (work: Promise<unknown>) => void;
  /** Creates a client of the lock service. */
  readonly createClient: (options?: Pick<ClientOptions, "clock">) => Client;
  /** The work that the call protects. */
  readonly work: () => Promise<string>;
}

export interface Visit {
  /** The lock name or key. */
  readonly name: string;
  readonly waitMs: number;
  readonly scheduledTime: number;
  readonly ctx: ExecutionContext;
  /** The request's signal, which only reports a disconnect with `enable_request_signal`. */
  readonly signal: AbortSignal;
}

export interface Call {
  /** Creates the clients and returns the request handler, which rejects unless it gets the lock or the result. */
  create(connection: Connection): (visit: Visit) => Promise<unknown>;
  /** The accepted exceptions: phases in which a canceled request leaves the lock held until its lease expires. */
  readonly staysHeld?: readonly Phase[];
  /** Phases that the call doesn't have. */
  readonly lacks?: readonly Phase[];
  readonly needsRedis?: true;
  /** Whether all callers share one run of the work. */
  readonly deduplicates?: true;
  /** Which reply grants the lock. Default: the first. */
  readonly grantingReply?: number;
}

// Nothing promises that a lease from `acquire` is released, so only a renewal that the caller asked for keeps a
// canceled request running.
const WITH_RENEWAL: readonly Phase[] = ["before the first reply"];
const WITHOUT_RENEWAL: readonly Phase[] = ["before the first reply", "while it works"];

/**
 * After its deadline, `close()` rejects if a release takes over 750 ms, which happens on a busy machine. On this clock,
 * that's `WAIT_MS`. Timers and lease expiry keep their real speed.
 */
const SLOW_CLOCK: Clock = { ...systemClock, now: () => systemClock.now() / 20 };

type Handler<T> = (client: T, visit: Visit, work: Connection["work"]) => Promise<unknown>;

function withClient<T>(createClient: (connection: Connection) => T, handle: Handler<T>): Call["create"] {
  return (connection) => {
    const client = createClient(connection);
    return (visit) => handle(client, visit, connection.work);
  };
}

const toLocks = ({ store, waitUntil }: Connection) => createLocks({ store, waitUntil });
const toRedlock = (connection: Connection) => new Redlock([toLocks(connection)]);
const toLockManager = (connection: Connection) => createLockManager(toLocks(connection));
const toClient = ({ createClient }: Connection) => createClient();
const redlockRetries = (waitMs: number) => ({ retryCount: waitMs / 100, retryDelay: 100, retryJitter: 0 });

function postRequest({ name, signal }: Visit): Request {
  return new Request(`http://app/${name}`, { method: "POST", headers: { "idempotency-key": name }, signal });
}

async function readOrThrow(response: Response): Promise<string> {
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.text();
}

function withHonoRoute(
  createHandlers: (connection: Connection, handler: (c: Context) => Promise<Response>) => [H, ...H[]],
): Call["create"] {
  return withClient(
    (connection) =>
      new Hono().post("/:name", ...createHandlers(connection, async (c) => c.text(await connection.work()))),
    async (app, visit) => readOrThrow(await app.fetch(postRequest(visit), {}, visit.ctx)),
  );
}

const runJob: Handler<Cron> = async (cron, { name, waitMs }, work) => {
  const run = await cron.run({ job: name, occurrence: "1", whenRunning: "wait", waitMs }, work);
  if (run.outcome === "failed") throw run.error;
  if (run.outcome === "skipped" && run.why !== "succeeded") throw new Error(run.why);
};

export const CALLS: Readonly<Record<string, Call>> = {
  "locks.request": {
    create: withClient(toLocks, (locks, { name, waitMs }, work) => locks.request(name, { waitMs }, work)),
  },
  "locks.request with the request's signal": {
    create: withClient(toLocks, (locks, { name, waitMs, signal }, work) =>
      locks.request(name, { waitMs, signal }, work),
    ),
  },
  "locks.request with a background release": {
    create: withClient(toLocks, (locks, { name, waitMs }, work) =>
      locks.request(name, { waitMs, release: "background" }, work),
    ),
  },
  "mutexes.request": {
    create: withClient(
      ({ store, waitUntil }) => createMutexes({ store, waitUntil }),
      (mutexes, { name, waitMs }, work) => mutexes.request(name, { waitMs }, work),
    ),
  },
  "semaphore.request": {
    create: withClient(toLocks, (locks, { name, waitMs }, work) =>
      locks.semaphore(name, { permits: 1 }).request({ waitMs }, work),
    ),
  },
  "readWrite.write.request": {
    create: withClient(toLocks, (locks, { name, waitMs }, work) =>
      locks.readWrite(name).write.request({ waitMs }, work),
    ),
  },
  "locks.update": {
    create: withClient(toLocks, (locks, { name, waitMs }, work) => locks.update(name, work, { waitMs })),
  },
  "locks.transaction": {
    needsRedis: true,
    create: withClient(toLocks, (locks, { name, waitMs }, work) =>
      locks.transaction([name, `${name}-2`], [["GET", name]], async () => [["SET", name, await work()]], {
        waitMs,
      }),
    ),
  },
  lockedResponse: {
    create: withClient(toLocks, (locks, { name, waitMs }, work) =>
      lockedResponse(locks, name, { waitMs }, async () => new Response(await work())).then(readOrThrow),
    ),
  },
  lockedIfPossible: {
    create: withClient(toLocks, (locks, { name, waitMs }, work) =>
      lockedIfPossible(locks, name, { waitMs, answerWithinMs: WAIT_MS }, work),
    ),
  },
  "Web Locks": {
    create: withClient(toLockManager, (manager, { name }, work) =>
      manager.request(name, { signal: AbortSignal.timeout(WAIT_MS) }, work),
    ),
  },
  "Web Locks with ifAvailable": {
    lacks: ["while it's queued"],
    create: withClient(toLockManager, (manager, { name }, work) =>
      manager.request(name, { ifAvailable: true }, (lock) => (lock ? work() : Promise.reject("busy"))),
    ),
  },
  "redlock.using": {
    create: withClient(toRedlock, (redlock, { name, waitMs }, work) =>
      redlock.using([name], 30_000, redlockRetries(waitMs), work),
    ),
  },
  "redlock.using with two resources": {
    create: withClient(toRedlock, (redlock, { name, waitMs }, work) =>
      redlock.using([name, `${name}-2`], 30_000, redlockRetries(waitMs), work),
    ),
  },
  lockRoute: {
    create: withHonoRoute(({ store }, handler) => [
      lockRoute((c: Context) => c.req.path, { store, waitMs: WAIT_MS }, handler),
    ]),
  },
  "lockRoute with the service": {
    needsRedis: true,
    create: withHonoRoute(({ createClient }, handler) => [
      lockRoute((c: Context) => c.req.path, { locks: createClient(), waitMs: WAIT_MS }, handler),
    ]),
  },
  "client.request": {
    needsRedis: true,
    create: withClient(toClient, (client, { name, waitMs }, work) => client.request(name, { waitMs }, work)),
  },

  once: {
    deduplicates: true,
    create: withClient(
      ({ store, waitUntil }) => createOnce({ store, waitUntil }),
      (once, { name, waitMs }, work) => once(name, work, { waitMs }),
    ),
  },
  idempotent: {
    deduplicates: true,
    create: withClient(
      ({ store, work }) =>
        idempotent(
          async (_request: Request, _env: object, _ctx: ExecutionContext) => new Response(await work()),
          {
            store,
            scope: () => "ann",
            waitMs: WAIT_MS,
          },
        ),
      async (handler, visit) => readOrThrow(await handler(postRequest(visit), {}, visit.ctx)),
    ),
  },
  idempotency: {
    deduplicates: true,
    create: withHonoRoute(({ store }, handler) => [
      idempotency({ store, scope: () => "ann", waitMs: WAIT_MS }),
      handler,
    ]),
  },
  "cron.run": {
    deduplicates: true,
    create: withClient(({ store, waitUntil }) => createCron({ store, waitUntil }), runJob),
  },
  "cron.run with the service": {
    deduplicates: true,
    needsRedis: true,
    grantingReply: 2,
    create: withClient(({ createClient, waitUntil }) => {
      const locks = createClient();
      return createCronOver({ commands: cronCommands(locks), locks }, { waitUntil });
    }, runJob),
  },
  cloudflareCron: {
    deduplicates: true,
    create:
      ({ store, work }) =>
      ({ name, waitMs, scheduledTime, ctx }) =>
        cloudflareCron(name, work, { store, waitMs })({ cron: "0 * * * *", scheduledTime }, {}, ctx),
  },
  isFirst: {
    deduplicates: true,
    lacks: ["while it's queued", "during the release"],
    create:
      ({ store, work }) =>
      async ({ name }) =>
        (await isFirst(name, { store, forMs: 60_000 })) && work(),
  },

  "locks.acquire": {
    staysHeld: WITHOUT_RENEWAL,
    create: withClient(toLocks, async (locks, { name, waitMs }, work) => {
      const lease = await locks.acquire(name, { waitMs });
      await work().finally(() => lease.release());
    }),
  },
  "locks.acquire with renew": {
    staysHeld: WITH_RENEWAL,
    create: withClient(toLocks, async (locks, { name, waitMs }, work) => {
      const lease = await locks.acquire(name, { waitMs, renew: true });
      await work().finally(() => lease.release());
    }),
  },
  "locks.acquire with await using": {
    staysHeld: WITHOUT_RENEWAL,
    create: withClient(toLocks, async (locks, { name, waitMs }, work) => {
      await using _lease = await locks.acquire(name, { waitMs });
      await work();
    }),
  },
  "locks.tryAcquire": {
    staysHeld: WITHOUT_RENEWAL,
    lacks: ["while it's queued"],
    create: withClient(toLocks, async (locks, { name }, work) => {
      const lease = await locks.tryAcquire(name);
      if (!lease) throw new Error("busy");
      await work().finally(() => lease.release());
    }),
  },
  "locks.acquireAll": {
    staysHeld: WITHOUT_RENEWAL,
    create: withClient(toLocks, async (locks, { name, waitMs }, work) => {
      const lease = await locks.acquireAll([name, `${name}-2`], { waitMs });
      await work().finally(() => lease.release());
    }),
  },
  "election.campaign": {
    staysHeld: WITH_RENEWAL,
    create: withClient(toLocks, async (locks, { name, waitMs }, work) => {
      const leadership = await locks.election(name).campaign({ signal: AbortSignal.timeout(waitMs || 500) });
      await work().finally(() => leadership.resign());
    }),
  },
  "client.acquire with renew": {
    needsRedis: true,
    staysHeld: WITH_RENEWAL,
    create: withClient(toClient, async (client, { name, waitMs }, work) => {
      const lease = await client.acquire(name, { waitMs, renew: true });
      await work().finally(() => lease.release());
    }),
  },
  "locks.close after acquire with renew": {
    staysHeld: WITH_RENEWAL,
    create:
      ({ store, waitUntil, work }) =>
      async ({ name, waitMs }) => {
        const locks = createLocks({ store, waitUntil, clock: SLOW_CLOCK });
        await locks.acquire(name, { waitMs, renew: true });
        await work().finally(() => locks.close({ until: AbortSignal.abort() }));
      },
  },
  "client.close after acquire with renew": {
    needsRedis: true,
    staysHeld: WITH_RENEWAL,
    create:
      ({ createClient, work }) =>
      async ({ name, waitMs }) => {
        const client = createClient({ clock: SLOW_CLOCK });
        await client.acquire(name, { waitMs, renew: true });
        await work().finally(() => client.close({ until: AbortSignal.abort() }));
      },
  },
  "client.releaseAll after acquire with renew": {
    needsRedis: true,
    staysHeld: WITH_RENEWAL,
    create: withClient(toClient, async (client, { name, waitMs }, work) => {
      await client.acquire(name, { waitMs, renew: true });
      await work().finally(() => client.releaseAll());
    }),
  },
  "redlock.acquire": {
    staysHeld: WITHOUT_RENEWAL,
    create: withClient(toRedlock, async (redlock, { name, waitMs }, work) => {
      const lock = await redlock.acquire([name], 30_000, redlockRetries(waitMs));
      await work().finally(() => lock.release());
    }),
  },
  "redlock 4's lock": {
    staysHeld: WITHOUT_RENEWAL,
    create: withClient(toLocks, async (locks, { name, waitMs }, work) => {
      const lock = await new Redlock4([locks], redlockRetries(waitMs)).lock(name, 30_000);
      await work().finally(() => lock.unlock());
    }),
  },
  "@upstash/lock's Lock": {
    staysHeld: WITHOUT_RENEWAL,
    create: withClient(toLocks, async (redis, { name, waitMs }, work) => {
      const retry = { attempts: 1 + waitMs / 100, delay: 100 };
      const lock = new Lock({ id: name, redis, lease: 30_000, retry });
      if (!(await lock.acquire())) throw new Error("busy");
      await work().finally(() => lock.release());
    }),
  },
};
