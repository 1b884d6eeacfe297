import { waitUntil } from "cloudflare:workers";
import { BackgroundReleases } from "../../packages/sdk/core/calls/background-releases.ts";
import { systemClock } from "../../packages/sdk/core/clock.ts";
import type { Lease } from "../../packages/sdk/core/index.ts";

// A Worker whose requests share the background releases of one client. Each release lasts until it is told to end.

/** With a clock that stands still, a call waits for as long as a release counts as open. */
const releases = new BackgroundReleases({ ...systemClock, now: () => 0 });
const mayEnd = new Set<string>();
const ended = new Set<string>();

const pause = () => new Promise((resolve) => setTimeout(resolve, 5));

async function release(id: string): Promise<void> {
  while (!mayEnd.has(id)) await pause();
  ended.add(id);
}

export default {
  async fetch(request: Request): Promise<Response> {
    const [, action, id = ""] = new URL(request.url).pathname.split("/");
    if (action === "start") {
      const releasing = release(id);
      waitUntil(releasing);
      releases.start({ name: "readers", release: () => releasing } as unknown as Lease);
    } else if (action === "end") {
      mayEnd.add(id);
      while (!ended.has(id)) await pause();
    } else await releases.after(["readers"], AbortSignal.timeout(2000), async () => {});
    return Response.json([...ended]);
  },
};
