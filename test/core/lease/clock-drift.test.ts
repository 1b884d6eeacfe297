import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  type Clock,
  createLocks,
  foundQuorum,
  type Lease,
  type Locks,
  quorumStore,
  restStore,
  type Store,
  systemClock,
} from "../../../packages/sdk/core/index.ts";
import { TOKEN } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { type LockGateway, startVirtualGateway } from "../../support/virtual-time/socketless-gateway.ts";

const ttlMs = 20_000;
const REPLY_DELAY_MS = 200;

type GetLease = (locks: Locks, name: string, otherClient: Locks) => Promise<Lease>;

const afterWaiting =
  (getLease: GetLease): GetLease =>
  async (locks, name, otherClient) => {
    const holder = await otherClient.acquire(name);
    const [lease] = await Promise.all([
      getLease(locks, name, otherClient),
      sleep(4000).then(() => holder.release()),
    ]);
    return lease;
  };

async function extended(lease: Lease, extensionMs: number): Promise<Lease> {
  await lease.extend(extensionMs);
  return lease;
}

const LEASE_SOURCES: Record<string, GetLease> = {
  "acquire()": (locks, name) => locks.acquire(name, { ttlMs }),
  "acquireAll()": (locks, name) => locks.acquireAll([`a-${name}`, name], { ttlMs }),
  "waiting in acquire()": afterWaiting((locks, name) => locks.acquire(name, { ttlMs })),
  "waiting in acquireAll()": afterWaiting((locks, name) => locks.acquireAll([`a-${name}`, name], { ttlMs })),
  "waiting with a claimMs that covers its TTL": afterWaiting((locks, name) =>
    locks.acquire(name, { ttlMs, claimMs: ttlMs }),
  ),
  "extend()": async (locks, name) => extended(await locks.acquire(name, { ttlMs: 5000 }), ttlMs),
  async "a retry with the same attemptId"(locks, name, otherClient) {
    const options = { ttlMs, attemptId: `attempt-${name}` };
    await otherClient.acquire(name, options);
    await sleep(1000);
    return locks.acquire(name, options);
  },
  async "an automatic renewal"(locks, name) {
    const lease = await locks.acquire(name, { ttlMs, renew: true });
    await sleep(ttlMs / 2);
    return lease;
  },
  async "adopt() and a short extension"(locks, name, otherClient) {
    const lease = await otherClient.acquire(name, { ttlMs });
    await sleep(2000);
    return extended(locks.adopt(lease.handOver()), 1000);
  },
  async "another of its locks was extended further"(locks, name, otherClient) {
    const lease = await locks.acquireAll([`a-${name}`, name], { ttlMs });
    await otherClient
      .adopt({ ...lease.handOver(), names: [`a-${name}`], fences: [lease.fence] })
      .extend(2 * ttlMs);
    return extended(lease, ttlMs);
  },
};

function slowClock(rate: number): Clock {
  const startedAt = systemClock.wall();
  return {
    ...systemClock,
    now: () => systemClock.now() * rate,
    wall: () => startedAt + (systemClock.wall() - startedAt) * rate,
    setTimeout: (callback, ms) => systemClock.setTimeout(callback, Math.ceil(ms / rate)),
  };
}

const gateways: LockGateway[] = [];
const connectToNodes = () => gateways.map(({ url }) => restStore({ url, token: TOKEN }));
let lockCount = 0;

beforeAll(async () => {
  for (let i = 0; i < 3; i++) gateways.push(await startVirtualGateway(TOKEN));
  await foundQuorum(connectToNodes());
});
afterAll(() => Promise.all(gateways.map((gateway) => gateway.close())));

describe.each([
  ["1% clock drift on one database", undefined],
  ["a quorum's driftFactor", 0.2],
])("%s", (drift, driftFactor) => {
  function connect(clock: Clock): Locks {
    const store = driftFactor
      ? quorumStore(connectToNodes(), { driftFactor })
      : restStore({ url: gateways[0]?.url ?? "", token: TOKEN });
    return createLocks({ store, clock });
  }

  it.each(Object.entries(LEASE_SOURCES))(
    `P1 a lease allows for slow replies and ${drift} after %s`,
    async (_, getLease) => {
      const [name, rate] = [`lock-${++lockCount}`, 1 - (driftFactor ?? 0.01)];
      const otherClient = connect(systemClock);
      for (const { faults } of gateways) faults.latency({ requestMs: 0, replyMs: REPLY_DELAY_MS });
      const lease = await getLease(connect(slowClock(rate)), name, otherClient);
      for (const { faults } of gateways) faults.clear();
      const trustedUntil = Date.now() + lease.remainingMs() / rate;
      const { holders } = await otherClient.inspect(name);
      await lease.release();
      const marginMs = Number(holders[0]?.expiresAt) - trustedUntil;
      expect(marginMs).toBeGreaterThanOrEqual(0);
      expect(marginMs).toBeLessThan(1000);
    },
  );
});

it.each([
  ["many", 2, 60, 10],
  ["long", 2, 25, 500],
  ["long", 1, 25, 501],
])(
  "P1 extend() times a lease from its earliest request if %s names need two requests and request %i is delayed",
  async (_, delayedRequest, count, nameLength) => {
    const [store] = connectToNodes() as [Store];
    let extendCount = 0;
    const run: Store["run"] = async (script, ...rest) => {
      if (script.name === "extend" && ++extendCount === delayedRequest) await sleep(2000);
      return store.run(script, ...rest);
    };
    const names = Array.from({ length: count }, (_, i) => `part-${i}`.padEnd(nameLength, "x"));
    const lease = await createLocks({ store: { ...store, run } }).acquireAll(names, { ttlMs });
    extendCount = 0;
    expect(await lease.extend(2 * ttlMs)).toBeLessThan(2 * ttlMs - 2000);
  },
);
