import { waitUntil } from "cloudflare:workers";
import { BackgroundReleases } from "../../packages/sdk/core/calls/background-releases.ts";
import { systemClock } from "../../packages/sdk/core/clock.ts";
import type { Lease } from "../../packages/sdk/core/index.ts";

// A Worker whose requests share one client's background releases. Each release blocks until told to finish.

/** With a frozen clock, a call waits as long as a release is considered pending. */
const releases = new BackgroundReleases({ ...systemClock, now: () => 0 });
const unblockedIds = new Set<string>();
const finishedIds = new Set<string>();

const pause = () => new Promise((resolve) => setTimeout(resolve, 5));

async function release(id: string): Promise<void> {
  while (!unblockedIds.has(id)) await pause();
  finishedIds.add(id);
}

export default {
  async fetch(request: Request): Promise<Response> {
    const [, action, id = ""] = new URL(request.url).pathname.split("/");
    if (action === "start") {
      const releasing = release(id);
      waitUntil(releasing);
      releases.start({ name: "readers", release: () => releasing } as unknown as Lease);
    } else if (action === "end") {
      unblockedIds.add(id);
      while (!finishedIds.has(id)) await pause();
    } else await releases.after(["readers"], AbortSignal.timeout(2000), async () => {});
    return Response.json([...finishedIds]);
  },
};
