import { createClient, watchWorker } from "../../../../packages/sdk/client/index.ts";
import type { Lease } from "../../../../packages/sdk/core/index.ts";

// A test-controlled page that acquires locks and reports their state.

const { service, key, ...otherParams } = Object.fromEntries(new URLSearchParams(location.search));

const client = createClient({
  url: service ?? "",
  // Uses `getToken`, like real applications.
  getToken: async () => key ?? "",
  ...(otherParams.keep !== undefined && { releaseOnPageHide: false }),
});
const leases = new Map<string, Lease>();
// Chromium's driver loses pages restored from the back/forward cache, so report to the server instead.
addEventListener("pageshow", ({ persisted }) => {
  const stateOf = (lease: Lease) =>
    lease.signal.aborted ? `lost: ${lease.signal.reason.reason}` : `${lease.remainingMs() > 0}`;
  const report = () => {
    const states = [...leases].map(([name, lease]) => [name, stateOf(lease)]);
    void fetch("report", { method: "POST", body: JSON.stringify(Object.fromEntries(states)) });
  };
  if (persisted) setInterval(report, 50);
});

export interface Tab {
  take(name: string, options?: object): Promise<void>;
  /** Waits for the lock indefinitely. */
  want(name: string): Promise<void>;
  /** Acquires the lock in a worker, which `terminate` stops. */
  startWorker(name: string, wanted?: string): Promise<void>;
  terminate(): void;
  close(): Promise<void>;
}

let worker: Worker | undefined;

const tab: Tab = {
  async take(name, options) {
    leases.set(name, await client.acquire(name, { ttlMs: 60_000, ...options }));
  },
  want: (name) => tab.take(name, { waitMs: Number.POSITIVE_INFINITY }),
  async startWorker(name, wanted) {
    worker = new Worker("worker.js", { type: "module" });
    const port = watchWorker(client);
    const acquired = new Promise<void>((resolve, reject) => {
      worker?.addEventListener("message", ({ data }) => (data === "taken" ? resolve() : reject(data)));
    });
    worker.postMessage({ service, key, port, name, wanted }, [port]);
    await acquired;
  },
  terminate: () => worker?.terminate(),
  close: () => client.close(),
};
Object.assign(globalThis, { tab });
