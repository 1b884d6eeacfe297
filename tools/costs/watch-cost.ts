import { setTimeout as sleep } from "node:timers/promises";
import type { Gateway } from "../../packages/dev/gateway/index.ts";
import { MAX_PAUSE_MS } from "../../packages/sdk/client/watch/watcher.ts";
import { createLocks, restStore, systemClock } from "../../packages/sdk/core/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { LIFETIME_MS, READ_EVERY_MS } from "../../packages/service/server/locks/watch.ts";
import { type Month, perMonth } from "./monthly-cost.ts";

// Measures the cost of a browser tab watching a list of locks that never change.

const OPERATOR_KEY = "operator-key-of-the-cost-test-0001";
const NAMES = Array.from({ length: 100 }, (_, i) => `document:${i}`);
const HELD = 20;
/** Timers at least this long are simulated. Request timeouts are shorter and use real time. */
const MOVED_FROM_MS = 12_000;

export async function measureWatching(gateway: Gateway): Promise<Month[]> {
  return [
    await measure(gateway, "a page that watches 100 locks, of which 20 are held", "watch", followStream),
    await measure(gateway, "the same page without a stream", "watch/once", poll),
  ];
}

type MovedTime = ReturnType<typeof moveTime>;
/** Watches for one stream's lifetime. `ask` sends a request and resolves when the response ends. */
type Watch = (ask: () => Promise<void>, time: MovedTime) => Promise<void>;

async function measure(gateway: Gateway, what: string, path: string, watch: Watch): Promise<Month> {
  const redis = { url: gateway.url, token: "local-token" };
  const namespace = `costs-${path.replace("/", "-")}`;
  const locks = createLocks({ store: restStore(redis), namespace });
  for (const name of NAMES.slice(0, HELD)) await locks.acquire(name, { ttlMs: 3_600_000 });
  const app = lockService({ redis, namespace, operatorKey: OPERATOR_KEY });
  const works: Promise<unknown>[] = [];
  const context = {
    waitUntil: (work: Promise<unknown>) => void works.push(work),
    passThroughOnException() {},
    props: {},
  };
  const headers = { authorization: `Bearer ${OPERATOR_KEY}`, "content-type": "application/json" };
  const request = { method: "POST", headers, body: JSON.stringify({ names: NAMES }) };
  let maxRequests = 0;
  async function ask(path: string): Promise<void> {
    const before = await gateway.meter.read();
    const response = await app.request(`/v1/${path}`, request, {}, context);
    if (!response.ok) throw new Error(`${what}: HTTP ${response.status}`);
    await response.text();
    while (works.length > 0) await Promise.allSettled(works.splice(0));
    maxRequests = Math.max(maxRequests, (await gateway.meter.read()).requests - before.requests);
  }

  using time = moveTime();
  // An instance's first request doesn't process the history.
  await ask("watch/once");
  time.advance(LIFETIME_MS);
  await gateway.meter.reset();
  await watch(() => ask(path), time);
  return { what, billed: perMonth((await gateway.meter.read()).billedCommands, LIFETIME_MS), maxRequests };
}

const poll: Watch = async (ask, time) => {
  for (let elapsedMs = 0; elapsedMs < LIFETIME_MS; elapsedMs += MAX_PAUSE_MS) {
    await ask();
    time.advance(MAX_PAUSE_MS);
  }
};

const followStream: Watch = async (ask, time) => {
  let hasEnded = false;
  const asked = ask().finally(() => {
    hasEnded = true;
  });
  while (!hasEnded) {
    if (time.hasTimerWithin(READ_EVERY_MS)) time.advance(READ_EVERY_MS);
    await sleep(5);
  }
  await asked;
};

/** Fakes the date and the service's long timers. */
function moveTime() {
  const { now } = Date;
  const { setTimeout, clearTimeout } = systemClock;
  const timers = new Set<{ readonly ms: number; readonly at: number; readonly fn: () => void }>();
  let movedMs = 0;
  Date.now = () => now() + movedMs;
  systemClock.setTimeout = (fn, ms) => {
    if (ms < MOVED_FROM_MS) return setTimeout(fn, ms);
    const timer = { ms, at: movedMs + ms, fn };
    timers.add(timer);
    return timer;
  };
  systemClock.clearTimeout = (timer) => timers.delete(timer as never) || clearTimeout(timer);
  return {
    hasTimerWithin: (ms: number) => [...timers].some((timer) => timer.ms <= ms),
    advance(ms: number) {
      movedMs += ms;
      for (const timer of [...timers]) if (timer.at <= movedMs && timers.delete(timer)) timer.fn();
    },
    [Symbol.dispose]() {
      Date.now = now;
      Object.assign(systemClock, { setTimeout, clearTimeout });
    },
  };
}
