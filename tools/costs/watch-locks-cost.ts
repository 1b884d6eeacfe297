import { setTimeout as sleep } from "node:timers/promises";
import type { Gateway } from "../../packages/dev/gateway/index.ts";
import { MAX_POLL_INTERVAL_MS } from "../../packages/sdk/client/watch/lock-watcher.ts";
import { createLocks, restStore, systemClock } from "../../packages/sdk/core/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { STREAM_LIFETIME_MS } from "../../packages/service/server/locks/server-sent-events.ts";
import { POLL_INTERVAL_MS } from "../../packages/service/server/locks/watch.ts";
import { type MonthlyCost, perMonth } from "./monthly-cost.ts";

// Measures the cost of a browser tab watching a list of locks that never change.

const OPERATOR_KEY = "operator-key-of-the-cost-test-0001";
const NAMES = Array.from({ length: 100 }, (_, i) => `document:${i}`);
const HELD_COUNT = 20;
/** Timers at least this long are simulated. Request timeouts are shorter and use real time. */
const MIN_FAKED_TIMER_MS = 12_000;

export async function measureWatching(gateway: Gateway): Promise<MonthlyCost[]> {
  return [
    await measure(gateway, "a page that watches 100 locks, of which 20 are held", "watch", watchStream),
    await measure(gateway, "the same page without a stream", "watch/once", poll),
  ];
}

type FakeTime = ReturnType<typeof installFakeTime>;
/** Watches for one stream's lifetime. `sendRequest` sends a request and resolves when the response ends. */
type Watch = (sendRequest: () => Promise<void>, time: FakeTime) => Promise<void>;

async function measure(gateway: Gateway, label: string, path: string, watch: Watch): Promise<MonthlyCost> {
  const redis = { url: gateway.url, token: "local-token" };
  const namespace = `costs-${path.replace("/", "-")}`;
  const locks = createLocks({ store: restStore(redis), namespace });
  for (const name of NAMES.slice(0, HELD_COUNT)) await locks.acquire(name, { ttlMs: 3_600_000 });
  const app = lockService({ redis, namespace, operatorKey: OPERATOR_KEY });
  const backgroundTasks: Promise<unknown>[] = [];
  const context = {
    waitUntil: (promise: Promise<unknown>) => void backgroundTasks.push(promise),
    passThroughOnException() {},
    props: {},
  };
  const headers = { authorization: `Bearer ${OPERATOR_KEY}`, "content-type": "application/json" };
  const request = { method: "POST", headers, body: JSON.stringify({ names: NAMES }) };
  let maxRequests = 0;
  async function sendRequest(path: string): Promise<void> {
    const before = await gateway.meter.read();
    const response = await app.request(`/v1/${path}`, request, {}, context);
    if (!response.ok) throw new Error(`${label}: HTTP ${response.status}`);
    await response.text();
    while (backgroundTasks.length > 0) await Promise.allSettled(backgroundTasks.splice(0));
    maxRequests = Math.max(maxRequests, (await gateway.meter.read()).requests - before.requests);
  }

  using time = installFakeTime();
  // An instance's first request doesn't process the history.
  await sendRequest("watch/once");
  time.advance(STREAM_LIFETIME_MS);
  await gateway.meter.reset();
  await watch(() => sendRequest(path), time);
  return {
    label,
    billed: perMonth((await gateway.meter.read()).billedCommands, STREAM_LIFETIME_MS),
    maxRequests,
  };
}

const poll: Watch = async (sendRequest, time) => {
  for (let elapsedMs = 0; elapsedMs < STREAM_LIFETIME_MS; elapsedMs += MAX_POLL_INTERVAL_MS) {
    await sendRequest();
    time.advance(MAX_POLL_INTERVAL_MS);
  }
};

const watchStream: Watch = async (sendRequest, time) => {
  let hasEnded = false;
  const pendingRequest = sendRequest().finally(() => {
    hasEnded = true;
  });
  while (!hasEnded) {
    if (time.hasTimerWithin(POLL_INTERVAL_MS)) time.advance(POLL_INTERVAL_MS);
    await sleep(5);
  }
  await pendingRequest;
};

/** Fakes the date and the service's long timers. */
function installFakeTime() {
  const { now } = Date;
  const { setTimeout, clearTimeout } = systemClock;
  const timers = new Set<{ readonly ms: number; readonly at: number; readonly fn: () => void }>();
  let offsetMs = 0;
  Date.now = () => now() + offsetMs;
  systemClock.setTimeout = (fn, ms) => {
    if (ms < MIN_FAKED_TIMER_MS) return setTimeout(fn, ms);
    const timer = { ms, at: offsetMs + ms, fn };
    timers.add(timer);
    return timer;
  };
  systemClock.clearTimeout = (timer) => timers.delete(timer as never) || clearTimeout(timer);
  return {
    hasTimerWithin: (ms: number) => [...timers].some((timer) => timer.ms <= ms),
    advance(ms: number) {
      offsetMs += ms;
      for (const timer of [...timers]) if (timer.at <= offsetMs && timers.delete(timer)) timer.fn();
    },
    [Symbol.dispose]() {
      Date.now = now;
      Object.assign(systemClock, { setTimeout, clearTimeout });
    },
  };
}
