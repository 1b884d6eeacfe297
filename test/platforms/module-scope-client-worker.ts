import { env, waitUntil } from "cloudflare:workers";
import { createClient } from "../../packages/sdk/client/index.ts";
import { Lock } from "../../packages/sdk/compat/upstash-lock/index.ts";
import {
  createGuard,
  createLocks,
  type Lease,
  quorumStore,
  restStore,
} from "../../packages/sdk/core/index.ts";
import { createMutexes } from "../../packages/sdk/core/mutex/index.ts";
import { createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { createLockManager } from "../../packages/sdk/web-locks/index.ts";

// A Worker that creates its locks at module level and shares them between requests, as is usual on other platforms.

const {
  GATEWAY_URL: url,
  NODE_URLS: nodeUrls = "",
  SERVICE_URL: serviceUrl = "",
  TOKEN: token,
  KEY: key = "",
} = env as Record<string, string>;
const store = restStore({ url, token });
const locks = createLocks({ store, waitUntil });
const pool = locks.semaphore("pool", { permits: 2 });
const latch = locks.latch("latch", { count: 1, keepMs: 3_600_000 });
const election = locks.election("leader");
/** Other objects that apps create at module level. */
export const otherClients = () => [guard, mutexes];
const quorum = createLocks({
  store: quorumStore(nodeUrls.split(" ").map((url) => restStore({ url, token }))),
});
const guard = createGuard({ store });
const mutexes = createMutexes({ store });
const lock = new Lock({ id: "lock", redis: { url: url ?? "", token: token ?? "" } });
const cron = createCron({ store });
const once = createOnce({ store });
const client = createClient({ url: serviceUrl, token: key });
const manager = createLockManager(locks);
/** Workers don't allow requests at module level. */
const moduleScopeAcquire = locks.tryAcquire("early").catch(String);

let storedLease: Lease | undefined;

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const WAIT_OPTIONS = { waitMs: 15_000 };
const holdFor =
  (ms: number) =>
  async ({ fence }: Lease) => {
    await pause(ms);
    return fence;
  };

const routes: Record<string, (url: URL) => Promise<unknown>> = {
  work: (url) => locks.request("order", WAIT_OPTIONS, holdFor(Number(url.searchParams.get("ms")))),
  early: () => moduleScopeAcquire,
  /** Holds the lock for longer than its TTL, so the lease must be renewed. */
  async renewed() {
    return locks.request("renewed", { ttlMs: 900 }, async (lease) => {
      await pause(2500);
      return lease.signal.aborted ? "lost" : "kept";
    });
  },
  /** Stores a lease, which another request then uses. */
  async take() {
    storedLease = await locks.acquire("kept", { ttlMs: 60_000 });
    return storedLease.fence;
  },
  async give() {
    const remainingMs = await storedLease?.extend();
    return [(remainingMs ?? 0) > 50_000, await storedLease?.release()];
  },
  pool: () => pool.request(WAIT_OPTIONS, holdFor(50)),
  async latch() {
    await latch.wait(WAIT_OPTIONS);
    return "open";
  },
  countDown: () => latch.countDown(),
  /** Uses the lock service, which notifies its clients through its own stream. */
  service: () => client.request("serviced", WAIT_OPTIONS, holdFor(50)),
  async webLocks() {
    return manager.request("managed", async () => {
      await pause(50);
      return 1;
    });
  },
  /** A request that forgets to await its work. */
  async hurry() {
    void locks.request("hurried", () => pause(300));
    return "done";
  },
  /** A request that ends before its lock call gets a response. */
  async forget() {
    void manager.request("forgotten", () => pause(50));
    return "forgotten";
  },
  quorum: () => quorum.request("elected", WAIT_OPTIONS, holdFor(50)),
  async facade() {
    if (!(await lock.acquire({ retry: { attempts: 100, delay: 100 } }))) return "busy";
    await pause(50);
    return lock.release();
  },
  async once() {
    const { result } = await once("charge", async () => {
      await pause(300);
      return crypto.randomUUID();
    });
    return result;
  },
  async cron() {
    const { outcome } = await cron.run({ job: "job", occurrence: "1", whenRunning: "wait" }, () =>
      pause(300),
    );
    return outcome;
  },
  async lead() {
    await using leadership = await election.campaign();
    return leadership.fence;
  },
};

export default {
  async fetch(request: Request): Promise<Response> {
    const url = new URL(request.url);
    try {
      return Response.json(await routes[url.pathname.slice(1)]?.(url));
    } catch (error) {
      return Response.json(String(error), { status: 500 });
    }
  },
};
