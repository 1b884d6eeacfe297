import { Activity, createElement, StrictMode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { createClient, keepInPage } from "../../../../packages/sdk/client/index.ts";
import {
  LocksProvider,
  type UseLock,
  type UseLockOptions,
  useLock,
} from "../../../../packages/sdk/client/react/index.ts";
import { createLockManager } from "../../../../packages/sdk/web-locks/index.ts";

// A page for user "ann" that exercises every way to keep a lease.

const query = new URLSearchParams(location.search);
const client = createClient({
  url: query.get("service") ?? "",
  getToken: async () => (await fetch(`token?seconds=${query.get("tokenSeconds") ?? 600}`)).text(),
});

const root = createRoot(document.getElementById("root") as HTMLElement);

function Editor({ name, options }: { name: string; options: UseLockOptions }) {
  lab.lock = useLock(name, { ...options, onIdle: (lease) => lab.saves.push(lease.remainingMs() > 0) });
  lab.statuses.add(lab.lock.status);
  return lab.lock.status;
}

const lab = {
  client,
  lock: undefined as UseLock | undefined,
  statuses: new Set<string>(),
  /** For each call of `onIdle`, whether the lease was still held. */
  saves: [] as boolean[],
  /** Names of lost leases, excluding the hook's. */
  lost: [] as string[],
  /** Renders `useLock` and returns the status shown immediately afterward. */
  render(name: string, options: UseLockOptions = {}, mode: "visible" | "hidden" = "visible"): string {
    const activity = createElement(Activity, { mode, children: createElement(Editor, { name, options }) });
    flushSync(() =>
      root.render(createElement(StrictMode, null, createElement(LocksProvider, { client }, activity))),
    );
    return lab.shown();
  },
  shown: (): string => document.getElementById("root")?.textContent ?? "",
  /** Holds three locks: through the hook, `keepInPage`, and a Web Lock. */
  async keepAll([hooked, kept, requested]: readonly [string, string, string], ttlMs: number): Promise<void> {
    lab.render(hooked, { ttlMs });
    const lease = await client.acquire(kept, { ttlMs });
    lease.signal.addEventListener("abort", () => lab.lost.push(kept));
    keepInPage(lease);
    await new Promise<void>((granted) => {
      const forEver = () => new Promise(() => granted());
      createLockManager(client, { ttlMs })
        .request(requested, forEver)
        .catch(() => lab.lost.push(requested));
    });
  },
  /** Time since the browser last ran an ordinary 100 ms interval. */
  throttledMs: (): number => Date.now() - tickedAt,
};
export type Lab = typeof lab;
Object.assign(globalThis, { lab });

let tickedAt = Date.now();
setInterval(() => {
  tickedAt = Date.now();
}, 100);
