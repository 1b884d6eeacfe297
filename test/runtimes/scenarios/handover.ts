import { createLocks, type Lease, restStore, type Store } from "holdfast";
import { check, equal, pause, type Scenario, until, type World } from "./scenario.ts";

/** Hands a lock from a TCP client to a REST client and back on one redis-server, using notifications. */
export async function handOver(store: Store, { name, namespace, token, redis }: World): Promise<void> {
  const tcp = createLocks({ store, namespace });
  const rest = createLocks({ store: restStore({ url: redis?.gatewayUrl ?? "", token }), namespace });
  const waiting = async (count: number): Promise<boolean> => (await tcp.inspect(name)).waiting === count;

  const first = await tcp.acquire(name);
  equal(await rest.tryAcquire(name), null, "an attempt over REST");
  const second = rest.acquire(name, { waitMs: 20_000 });
  await until(() => waiting(1), "REST waits");
  const third = tcp.acquire(name, { waitMs: 20_000 });
  await until(() => waiting(2), "TCP waits behind it");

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
    const tries = await Promise.all([first, second].map(({ locks }) => locks.tryAcquire(name)));
    const [lease, ...others] = tries.filter((one) => one !== null);
    check(lease !== undefined && others.length === 0, `${others.length + (lease ? 1 : 0)} of 2 got the lock`);
    await lease.release();

    let count = 0;
    let inside = 0;
    const section = async () => {
      check(++inside === 1, "two clients hold the lock");
      const before = count;
      await pause(2);
      count = before + 1;
      inside--;
    };
    const rounds = Array.from({ length: ROUNDS }, () =>
      [first, second].map(({ locks }) => locks.request(name, { waitMs: 20_000 }, section)),
    );
    await Promise.all(rounds.flat());
    equal(count, 2 * ROUNDS, "counted sections");
  },
};

/** A waiter that polls would send a request within this time. */
const WATCHED_MS = 600;

export const wakeUp: Scenario = {
  name: "notification by SSE",
  async run({ name, first, client }) {
    const { locks, traffic } = client();
    // The first acquire loads the scripts, so that only the requests of the wait are counted.
    await (await locks.acquire(`${name}, before`)).release();
    const held = await first.locks.acquire(name);
    const before = traffic.requests;
    const waiting = locks.acquire(name, { waitMs: 20_000 });
    waiting.catch(() => {});
    const listens = async () => traffic.streams > 0 && (await first.locks.inspect(name)).waiting === 1;
    await until(listens, "the waiter is in the queue and has its stream");
    await untilQuiet(traffic);

    // One request to join the queue, and one after the stream was opened.
    const asked = traffic.requests - before;
    check(asked <= 2, `${asked} requests to wait`);
    await pause(WATCHED_MS);
    equal(traffic.requests - before, asked, "requests while it waits");

    const fence = held.fence;
    equal(await held.release(), "released", "release");
    const lease = await waiting;
    check(lease.fence > fence, "each grant has a greater fence");
    equal(traffic.requests - before, asked + 1, "requests until it was granted and confirmed");
    equal(traffic.streams, 1, "streams");
    equal(await lease.release(), "released", "release of the lease");
  },
};

/** Waits until no requests are pending and none have started for a while. */
async function untilQuiet(traffic: { readonly requests: number; readonly pending: number }): Promise<void> {
  let seen = -1;
  await until(async () => {
    const quiet = traffic.pending === 0 && traffic.requests === seen;
    seen = traffic.requests;
    if (!quiet) await pause(200);
    return quiet;
  }, "the waiter sends no more requests");
}
