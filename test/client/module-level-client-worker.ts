import * as workers from "cloudflare:workers";
import { createClient } from "../../packages/sdk/client/index.ts";
import { systemClock } from "../../packages/sdk/core/index.ts";

// A Worker whose requests share one client. Old workerd versions export neither `env` nor `waitUntil`.

/** `startOldestWorkerd` binds this class. */
export class HoldfastObject {}

interface Env {
  readonly SERVICE_URL: string;
  readonly TOKEN_URL: string;
}

/** Every set that has held a callback, to reveal leaks. */
const callbackSets = new Map<Set<unknown>, true>();
const { add } = Set.prototype;
Set.prototype.add = function (value: unknown) {
  if (typeof value === "function") callbackSets.set(this, true);
  return add.call(this, value);
};

let env: Env;
let skippedMs = 0;
let streamCount = 0;
let requestCount = 0;
const client = createClient({
  url: "https://locks.invalid",
  fetch(url, init) {
    const { pathname } = new URL(String(url));
    requestCount++;
    if (pathname === "/v1/wake-ups") streamCount++;
    return fetch(env.SERVICE_URL + pathname, init);
  },
  getToken: async () => (await fetch(env.TOKEN_URL)).text(),
  clock: { ...systemClock, wall: () => systemClock.wall() + skippedMs },
  waitUntil: (work) => workers.waitUntil?.(work),
});

const routes: Record<string, (argument: string) => unknown> = {
  acquire: async (name) => (await client.acquire(name, { waitMs: 60_000 })).release(),
  /** Responds while its stream is still open, as a request does that ends right after a wait. */
  async leaveWaiting(name) {
    const previousCount = streamCount;
    void client.acquire(name, { waitMs: 60_000 });
    while (streamCount === previousCount) await new Promise((resolve) => setTimeout(resolve, 10));
    return "left";
  },
  close: () => client.close().then(() => "closed"),
  skip: (ms) => (skippedMs += Number(ms)),
  streamCount: () => streamCount,
  requestCount: () => requestCount,
  largestCallbackSet: () => Math.max(0, ...[...callbackSets.keys()].map(({ size }) => size)),
};

export default {
  async fetch(request: Request, requestEnv: Env): Promise<Response> {
    env = requestEnv;
    const [, route = "", argument = ""] = new URL(request.url).pathname.split("/");
    try {
      return new Response(String(await routes[route]?.(argument)));
    } catch (error) {
      return new Response(String(error));
    }
  },
};
