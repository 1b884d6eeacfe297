import { Redis } from "@upstash/redis";
import { createGuard, createLocks, HoldfastError, restStore } from "holdfast";
import { createMutexes, restStore as mutexStore } from "holdfast/mutex";
import { upstashStore } from "holdfast/upstash";
import { check, equal, rejection, type Scenario, until } from "./scenario.ts";

export const acquire: Scenario = {
  name: "acquire",
  async run({ name, namespace, gatewayUrl: url, token }) {
    // Uses the platform's own `fetch`, which some platforms allow only as a method of the global object.
    const locks = createLocks({ store: restStore({ url, token }), namespace });
    const lease = await locks.acquire(name, { metadata: { by: "é" } });
    equal([lease.name, lease.mode, lease.signal.aborted], [name, "exclusive", false], "the lease");
    check(Number.isSafeInteger(lease.fence) && lease.fence > 0, `fence ${lease.fence}`);
    const remainingMs = lease.remainingMs();
    check(remainingMs > 15_000 && remainingMs <= 30_000, `${remainingMs} ms remain of 30 s`);

    const { held, kind, holders } = await locks.inspect(name);
    equal([held, kind, holders[0]?.metadata], [true, "mutex", { by: "é" }], "the result of inspect");
    check((await lease.extend(60_000)) > remainingMs, "an extension prolongs the lease");
    equal(await lease.release(), "released", "release");
    equal((await locks.inspect(name)).held, false, "held after release");
  },
};

export const mutexEntry: Scenario = {
  name: "holdfast/mutex",
  async run({ name, namespace, gatewayUrl: url, token }) {
    const mutexes = createMutexes({ store: mutexStore({ url, token }), namespace });
    const callbackResult = await mutexes.request(name, async (lease) => {
      equal(await mutexes.tryAcquire(name), null, "a second lease");
      return lease.name;
    });
    equal(callbackResult, name, "the function's result");
  },
};

export const abort: Scenario = {
  name: "abort a wait",
  async run({ name, first, second }) {
    const heldLease = await first.locks.acquire(name);
    const waiterCount = async () => (await first.locks.inspect(name)).waiting;
    const controller = new AbortController();
    const abortedWait = rejection(
      second.locks.acquire(name, { waitMs: 20_000, signal: controller.signal }),
      "an aborted wait",
    );
    await until(async () => (await waiterCount()) === 1, "the waiter is in the queue");
    const reason = new Error("enough");
    controller.abort(reason);
    check((await abortedWait) === reason, "an abort rejects with its reason");
    await until(async () => (await waiterCount()) === 0, "the waiter has left the queue");
    await heldLease.release();
    await (await second.locks.acquire(name, { waitMs: 0 })).release();
  },
};

export const fences: Scenario = {
  name: "fence and guard",
  async run({ name, namespace, first, second }) {
    const issuedFences: number[] = [];
    for (const { locks } of [first, second, first, second]) {
      const lease = await locks.acquire(name);
      issuedFences.push(lease.fence);
      await lease.release();
    }
    const [earlyFence = 0, lateFence = 0] = issuedFences;
    check(
      issuedFences.every((fence, i) => Number.isSafeInteger(fence) && fence > (issuedFences[i - 1] ?? 0)),
      `fences ${issuedFences}`,
    );

    const key = `${namespace}-guarded`;
    const guard = createGuard({ store: second.store });
    equal((await guard.set(key, "late", { fence: lateFence })).outcome, "written", "a write");
    equal((await guard.set(key, "early", { fence: earlyFence })).outcome, "stale", "a late write");
    equal(
      await guard.get(key, { fence: lateFence }),
      { outcome: "read", fence: lateFence, value: "late" },
      "the value after both",
    );
    await guard.delete(key, { fence: lateFence });
  },
};

export const errors: Scenario = {
  name: "errors",
  async run({ name, gatewayUrl: url, closedUrl, namespace, client }) {
    const { locks, traffic } = client();
    const invalidCalls = [
      () => locks.acquire(""),
      () => locks.acquire(name, { ttlMs: -1 }),
      () => locks.acquire(name, { ttlMs: 1.5 }),
      () => locks.acquire(name, { ttlms: 1000 } as never),
      () => locks.acquire("\u{1f512}".repeat(257)),
    ];
    for (const invalidCall of invalidCalls)
      equal(codeOf(await rejection(invalidCall(), `${invalidCall}`)), "invalid-argument", `${invalidCall}`);
    equal(traffic.requests, 0, "requests with invalid options");

    const unauthorizedLocks = createLocks({ store: restStore({ url, token: "not-the-token" }), namespace });
    equal(
      codeOf(await rejection(unauthorizedLocks.acquire(name), "a wrong token")),
      "unauthorized",
      "a wrong token",
    );

    // Each platform reports a closed port differently.
    const unreachableStore = restStore({
      url: closedUrl,
      token: "token",
      timeoutMs: 1000,
      retry: { retries: 0 },
    });
    const unreachableLocks = createLocks({ store: unreachableStore, namespace });
    equal(
      codeOf(await rejection(unreachableLocks.acquire(name), "a closed port")),
      "unavailable",
      "a closed port",
    );
  },
};

function codeOf(error: unknown): string {
  check(error instanceof HoldfastError, `${error} is not a HoldfastError`);
  return error.code;
}

export const upstash: Scenario = {
  name: "holdfast/upstash",
  async run({ name, namespace, gatewayUrl: url, token, first }) {
    const locks = createLocks({ store: upstashStore(new Redis({ url, token })), namespace });
    const lease = await locks.acquire(name, { metadata: "1" });
    equal((await locks.inspect(name)).holders[0]?.metadata, "1", "metadata that looks like a number");
    const pendingLease = first.locks.acquire(name, { waitMs: 20_000 });
    equal(await lease.release(), "released", "release");
    await (await pendingLease).release();
  },
};
