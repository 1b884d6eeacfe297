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
  renewalPage.lock = useLock(name, {
    ...options,
    onIdle: (lease) => renewalPage.saves.push(lease.remainingMs() > 0),
  });
  renewalPage.statuses.add(renewalPage.lock.status);
  return renewalPage.lock.status;
}

const renewalPage = {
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
    return renewalPage.shown();
  },
  shown: (): string => document.getElementById("root")?.textContent ?? "",
  /** Holds three locks: through the hook, `keepInPage`, and a Web Lock. */
  async keepAll(
    [hookLockName, pageLockName, webLockName]: readonly [string, string, string],
    ttlMs: number,
  ): Promise<void> {
    renewalPage.render(hookLockName, { ttlMs });
    const lease = await client.acquire(pageLockName, { ttlMs });
    lease.signal.addEventListener("abort", () => renewalPage.lost.push(pageLockName));
    keepInPage(lease);
    await new Promise<void>((onGranted) => {
      const holdForever = () => new Promise(() => onGranted());
      createLockManager(client, { ttlMs })
        .request(webLockName, holdForever)
        .catch(() => renewalPage.lost.push(webLockName));
    });
  },
  /** Time since the browser last ran an ordinary 100 ms interval. */
  throttledMs: (): number => Date.now() - tickedAt,
};
export type RenewalPage = typeof renewalPage;
Object.assign(globalThis, { renewalPage });

let tickedAt = Date.now();
setInterval(() => {
  tickedAt = Date.now();
}, 100);
