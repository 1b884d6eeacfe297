import { createHash } from "node:crypto";
import { createLocks } from "@holdfast/sdk";
import { KEY_LOCKING, type Reply, type Script, type Store } from "@holdfast/sdk/store";
import { type Check, type Context, success } from "../finding.ts";

const ROUNDS = 3;
/** No new round starts after this much time, so a distant database may be measured only once. */
const ENOUGH_MS = 2000;

/** Measures acquiring a free lock and a contended one. */
export const handOver: Check = {
  id: "hand-over",
  alone: true,
  async run(context) {
    const two = await contenders(context, "turn", countingRequests);
    const began = performance.now();
    // Warm up: load the scripts and open the waiter's stream.
    await two.free();
    await two.handOver();

    const free = await two.free();
    const rounds: Measured[] = [];
    do rounds.push(await two.handOver());
    while (rounds.length < ROUNDS && performance.now() - began < ENOUGH_MS);
    const handOverMs = rounds.map(({ ms }) => ms).sort((a, b) => a - b)[rounds.length >> 1] ?? 0;
    const requests = rounds.reduce((sum, { count }) => sum + count, 0) / rounds.length;
    const handOverRequests = Number((requests - free.count).toFixed(1));
    return success(
      `uncontended lock: ${free.ms.toFixed(1)} ms and ${free.count} requests; ` +
        `handoff to a waiter: ${handOverMs.toFixed(1)} ms after release and ${handOverRequests} requests`,
      {
        freeMs: Number(free.ms.toFixed(2)),
        freeRequests: free.count,
        handOverMs: Number(handOverMs.toFixed(2)),
        handOverRequests,
      },
    );
  },
};

/** Upstash's single-region, pay-as-you-go price. */
const USD_PER_COMMAND = 0.2 / 100_000;

/** Estimates the cost of 1,000 locks under per-command billing. */
export const cost: Check = {
  id: "cost",
  alone: true,
  optional: true,
  async run(context) {
    const two = await contenders(context, "cost", billed);
    // Warm up, because the first wait needs extra commands.
    await two.handOver();
    const { count: freeCommands } = await two.free();
    const handOverCommands = (await two.handOver()).count - freeCommands;
    return success(
      `1,000 uncontended locks: ${price(freeCommands)}; 1,000 handoffs to a waiter: ${price(handOverCommands)} (Upstash pay-as-you-go pricing)`,
      { freeCommands, handOverCommands },
    );
  },
};

function price(commands: number): string {
  return `${(commands * 1000).toLocaleString("en-US")} commands, $${(commands * 1000 * USD_PER_COMMAND).toFixed(3)}`;
}

const TTL_MS = 5000;
const WAIT_MS = 4000;

interface Measured {
  readonly ms: number;
  readonly count: number;
}

async function contenders(
  { namespace, name, keep, newStore, signal }: Context,
  part: string,
  counting: (store: Store, onCount: (count: number) => void) => Store,
) {
  let counted = 0;
  const client = async () => {
    const store = counting(await newStore(), (count) => {
      counted += count;
    });
    return createLocks({ store, namespace, waitUntil: keep });
  };
  const [holder, waiter] = [await client(), await client()];
  const options = { ttlMs: TTL_MS, waitMs: WAIT_MS, signal };
  return {
    async free(): Promise<Measured> {
      const [began, before] = [performance.now(), counted];
      await (await holder.acquire(name(`${part}-free`), options)).release();
      return { ms: performance.now() - began, count: counted - before };
    },
    /** Times the handover, from the holder's release until the waiter acquires the lock. */
    async handOver(): Promise<Measured> {
      const before = counted;
      const lease = await holder.acquire(name(part), options);
      let queued = () => {};
      const placed = new Promise<void>((resolve) => {
        queued = resolve;
      });
      const next = waiter.acquire(name(part), {
        ...options,
        onPlace: (place) => place === "taken" && queued(),
      });
      await Promise.race([placed, next]);
      const released = performance.now();
      const [granted] = await Promise.all([next, lease.release()]);
      const ms = performance.now() - released;
      await granted.release();
      return { ms, count: counted - before };
    },
  };
}

function countingRequests({ run, ...store }: Store, onCount: (requests: number) => void): Store {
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
function counting(script: Script): Script {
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
export function billed({ run, ...store }: Store, onBilled: (commands: number) => void): Store {
  return {
    ...store,
    async run(script, keys, args, options) {
      const [calls, reply = null] = (await run(counting(script), keys, args, options)) as readonly Reply[];
      onBilled(1 + Number(calls));
      return reply;
    },
  };
}
