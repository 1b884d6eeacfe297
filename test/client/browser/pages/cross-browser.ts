import { createClient, keepInPage } from "../../../../packages/sdk/client/index.ts";
import { createLockManager } from "../../../../packages/sdk/web-locks/index.ts";

// A page with two clients. Calls return immediately, and the test polls each lock's state.

const { service = "", key = "" } = Object.fromEntries(new URLSearchParams(location.search));
const connect = () => createClient({ url: service, getToken: async () => key });
const clients = { first: connect(), second: connect() };

/** Longer than any test, so that only a release can free a lock. */
const TTL_MS = 600_000;

const states = new Map<string, string>();
const releases = new Map<string, () => unknown>();

const page = {
  state: (name: string) => states.get(name),
  acquire(name: string, { ttlMs = TTL_MS, client = "first" as keyof typeof clients } = {}): void {
    const onPlace = () => void states.set(name, "queued");
    clients[client].acquire(name, { ttlMs, waitMs: Number.POSITIVE_INFINITY, onPlace }).then(
      (lease) => {
        keepInPage(lease);
        states.set(name, "held");
        lease.signal.addEventListener("abort", () => states.set(name, `lost: ${lease.signal.reason.reason}`));
        releases.set(name, async () => states.set(name, await lease.release()));
      },
      (error) => states.set(name, String(error)),
    );
  },
  /** Like `acquire`, but uses the Web Locks API. */
  request(name: string, options: { ifAvailable?: boolean } = {}): void {
    states.set(name, "waiting");
    createLockManager(clients.first, { ttlMs: TTL_MS })
      .request(name, options, async (lock) => {
        if (!lock) return "not available";
        states.set(name, "held");
        await new Promise((done) => releases.set(name, () => done(undefined)));
        return "released";
      })
      .then(
        (outcome) => states.set(name, outcome),
        (error) => states.set(name, String(error)),
      );
  },
  release: (name: string): void => void releases.get(name)?.(),
  /** Gives up all locks and redirects without waiting for the service. */
  signOut(): void {
    clients.first.close().catch(() => {});
    clients.second.releaseAll().catch(() => {});
    location.replace("elsewhere.html");
  },
  /**
   * Slows requests while the page closes. Firefox stops scripts shortly after a tab starts closing, and the delay makes
   * it interrupt the client reliably.
   */
  sendSlowly(): void {
    const { stringify } = JSON;
    addEventListener(
      "pagehide",
      () => {
        JSON.stringify = (value) => {
          for (const until = performance.now() + 5; performance.now() < until;);
          return stringify(value);
        };
      },
      true,
    );
  },
};
export type CrossBrowserPage = typeof page;
Object.assign(globalThis, { page });
