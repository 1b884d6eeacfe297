import { createLocks, type Lease, restStore, type Store } from "holdfast";
import { check, equal, pause, type Scenario, type ScenarioContext, until } from "./scenario.ts";

/** Hands a lock from a TCP client to a REST client and back on one redis-server, using notifications. */
export async function checkHandover(
  store: Store,
  { name, namespace, token, redis }: ScenarioContext,
): Promise<void> {
  const tcp = createLocks({ store, namespace });
  const rest = createLocks({ store: restStore({ url: redis?.gatewayUrl ?? "", token }), namespace });
  const hasWaiters = async (count: number): Promise<boolean> => (await tcp.inspect(name)).waiting === count;

  const first = await tcp.acquire(name);
  equal(await rest.tryAcquire(name), null, "an attempt over REST");
  const second = rest.acquire(name, { waitMs: 20_000 });
  await until(() => hasWaiters(1), "REST waits");
  const third = tcp.acquire(name, { waitMs: 20_000 });
  await until(() => hasWaiters(2), "TCP waits behind it");

  let last: Lease = first;
  for (const next of [second, third]) {
    equal(await last.release(), "released", "release");
    const lease = await next;
    check(lease.fence > last.fence, "each grant has a greater fence");
    last = lease;
  }
  await last.release();
}

const ROUNDS = 4;

export const contend: Scenario = {
  name: "contend",
  async run({ name, first, second }) {
    const attempts = await Promise.all([first, second].map(({ locks }) => locks.tryAcquire(name)));
    const [lease, ...others] = attempts.filter((attempt) => attempt !== null);
    check(lease !== undefined && others.length === 0, `${others.length + (lease ? 1 : 0)} of 2 got the lock`);
    await lease.release();

    let count = 0;
    let activeHolders = 0;
    const criticalSection = async () => {
      check(++activeHolders === 1, "two clients hold the lock");
      const before = count;
      await pause(2);
      count = before + 1;
      activeHolders--;
    };
    const rounds = Array.from({ length: ROUNDS }, () =>
      [first, second].map(({ locks }) => locks.request(name, { waitMs: 20_000 }, criticalSection)),
    );
    await Promise.all(rounds.flat());
    equal(count, 2 * ROUNDS, "counted sections");
  },
};

/** A waiter that polls would send a request within this time. */
const OBSERVATION_MS = 600;

export const wakeUp: Scenario = {
  name: "notification by SSE",
  async run({ name, first, client }) {
    const { locks, traffic } = client();
    // The first acquire loads the scripts, so that only the requests of the wait are counted.
    await (await locks.acquire(`${name}, before`)).release();
    const heldLease = await first.locks.acquire(name);
    const requestsBefore = traffic.requests;
    const pendingLease = locks.acquire(name, { waitMs: 20_000 });
    pendingLease.catch(() => {});
    const isSubscribed = async () => traffic.streams > 0 && (await first.locks.inspect(name)).waiting === 1;
    await until(isSubscribed, "the waiter is in the queue and has its stream");
    await untilQuiet(traffic);

    // One request to join the queue, and one after the stream was opened.
    const waitRequests = traffic.requests - requestsBefore;
    check(waitRequests <= 2, `${waitRequests} requests to wait`);
    await pause(OBSERVATION_MS);
    equal(traffic.requests - requestsBefore, waitRequests, "requests while it waits");

    const fence = heldLease.fence;
    equal(await heldLease.release(), "released", "release");
    const lease = await pendingLease;
    check(lease.fence > fence, "each grant has a greater fence");
    equal(traffic.requests - requestsBefore, waitRequests + 1, "requests until it was granted and confirmed");
    equal(traffic.streams, 1, "streams");
    equal(await lease.release(), "released", "release of the lease");
  },
};

/** Waits until no requests are pending and none have started for a while. */
async function untilQuiet(traffic: { readonly requests: number; readonly pending: number }): Promise<void> {
  let lastRequestCount = -1;
  await until(async () => {
    const isQuiet = traffic.pending === 0 && traffic.requests === lastRequestCount;
    lastRequestCount = traffic.requests;
    if (!isQuiet) await pause(200);
    return isQuiet;
  }, "the waiter sends no more requests");
}
