import { createHash } from "node:crypto";
import { createLocks } from "@holdfast/sdk";
import { KEY_LOCKING, type Reply, type Script, type Store } from "@holdfast/sdk/store";
import { type Check, type CheckContext, successFinding } from "../checks-and-findings.ts";

const MAX_HANDOVER_ROUNDS = 3;
/** No new round starts after this much time, so a distant database may be measured only once. */
const TIME_BUDGET_MS = 2000;

/** Measures acquiring a free lock and a contended one. */
export const handoverCheck: Check = {
  id: "hand-over",
  isolated: true,
  async run(context) {
    const competingClients = await createCompetingClients(context, "turn", withRequestCount);
    const startedAt = performance.now();
    // Warm up: load the scripts and open the waiter's stream.
    await competingClients.free();
    await competingClients.handOver();

    const uncontendedMeasurement = await competingClients.free();
    const handoverMeasurements: LockMeasurement[] = [];
    do handoverMeasurements.push(await competingClients.handOver());
    while (
      handoverMeasurements.length < MAX_HANDOVER_ROUNDS &&
      performance.now() - startedAt < TIME_BUDGET_MS
    );
    const handOverMs =
      handoverMeasurements.map(({ ms }) => ms).sort((a, b) => a - b)[handoverMeasurements.length >> 1] ?? 0;
    const averageRequests =
      handoverMeasurements.reduce((sum, { count }) => sum + count, 0) / handoverMeasurements.length;
    const handOverRequests = Number((averageRequests - uncontendedMeasurement.count).toFixed(1));
    return successFinding(
      `uncontended lock: ${uncontendedMeasurement.ms.toFixed(1)} ms and ${uncontendedMeasurement.count} requests; ` +
        `handoff to a waiter: ${handOverMs.toFixed(1)} ms after release and ${handOverRequests} requests`,
      {
        freeMs: Number(uncontendedMeasurement.ms.toFixed(2)),
        freeRequests: uncontendedMeasurement.count,
        handOverMs: Number(handOverMs.toFixed(2)),
        handOverRequests,
      },
    );
  },
};

/** Upstash's single-region, pay-as-you-go price. */
const USD_PER_COMMAND = 0.2 / 100_000;

/** Estimates the cost of 1,000 locks under per-command billing. */
export const costCheck: Check = {
  id: "cost",
  isolated: true,
  optional: true,
  async run(context) {
    const competingClients = await createCompetingClients(context, "cost", withBilledCount);
    // Warm up, because the first wait needs extra commands.
    await competingClients.handOver();
    const { count: freeCommands } = await competingClients.free();
    const handOverCommands = (await competingClients.handOver()).count - freeCommands;
    return successFinding(
      `1,000 uncontended locks: ${formatPrice(freeCommands)}; 1,000 handoffs to a waiter: ${formatPrice(handOverCommands)} (Upstash pay-as-you-go pricing)`,
      { freeCommands, handOverCommands },
    );
  },
};

function formatPrice(commandsPerLock: number): string {
  return `${(commandsPerLock * 1000).toLocaleString("en-US")} commands, $${(commandsPerLock * 1000 * USD_PER_COMMAND).toFixed(3)}`;
}

const TTL_MS = 5000;
const ACQUIRE_TIMEOUT_MS = 4000;

interface LockMeasurement {
  readonly ms: number;
  readonly count: number;
}

async function createCompetingClients(
  { namespace, name, keep, newStore, signal }: CheckContext,
  nameSuffix: string,
  wrapWithCounter: (store: Store, onCount: (count: number) => void) => Store,
) {
  let totalUsageCount = 0;
  const createClient = async () => {
    const store = wrapWithCounter(await newStore(), (count) => {
      totalUsageCount += count;
    });
    return createLocks({ store, namespace, waitUntil: keep });
  };
  const [holder, waiter] = [await createClient(), await createClient()];
  const options = { ttlMs: TTL_MS, waitMs: ACQUIRE_TIMEOUT_MS, signal };
  return {
    async free(): Promise<LockMeasurement> {
      const [startedAt, usageCountBefore] = [performance.now(), totalUsageCount];
      await (await holder.acquire(name(`${nameSuffix}-free`), options)).release();
      return { ms: performance.now() - startedAt, count: totalUsageCount - usageCountBefore };
    },
    /** Times the handover, from the holder's release until the waiter acquires the lock. */
    async handOver(): Promise<LockMeasurement> {
      const usageCountBefore = totalUsageCount;
      const lease = await holder.acquire(name(nameSuffix), options);
      const queued = Promise.withResolvers<void>();
      const pendingAcquire = waiter.acquire(name(nameSuffix), {
        ...options,
        onPlace: (position) => position === "taken" && queued.resolve(),
      });
      await Promise.race([queued.promise, pendingAcquire]);
      const releasedAt = performance.now();
      const [waiterLease] = await Promise.all([pendingAcquire, lease.release()]);
      const ms = performance.now() - releasedAt;
      await waiterLease.release();
      return { ms, count: totalUsageCount - usageCountBefore };
    },
  };
}

function withRequestCount({ run, ...store }: Store, onCount: (requests: number) => void): Store {
  return {
    ...store,
    run(script, keys, args, options) {
      const onSend = () => {
        onCount(1);
        options?.onSend?.();
      };
      return run(script, keys, args, { ...options, onSend });
    },
  };
}

/**
 * Wraps a script to return its Redis call count along with its reply. This needs no server-side meter and isn't
 * affected by other clients.
 */
function withCallCount(script: Script): Script {
  const source = `local calls, real = 0, redis
local redis = setmetatable({
  call = function(...) calls = calls + 1 return real.call(...) end,
  pcall = function(...) calls = calls + 1 return real.pcall(...) end,
}, { __index = real })
local function body()
${script.source}
end
local reply = body()
return { calls, reply }`;
  return { ...script, source, digest: sha1(source), keyLockingDigest: sha1(KEY_LOCKING + source) };
}

function sha1(text: string): string {
  return createHash("sha1").update(text).digest("hex");
}

/** Wraps a store to count billed commands: one per script, plus one per call inside it. */
export function withBilledCount(
  { run, ...store }: Store,
  onBilledCommands: (commands: number) => void,
): Store {
  return {
    ...store,
    async run(script, keys, args, options) {
      const [callCount, reply = null] = (await run(
        withCallCount(script),
        keys,
        args,
        options,
      )) as readonly Reply[];
      onBilledCommands(1 + Number(callCount));
      return reply;
    },
  };
}
