import type { SimulatedClient, Simulation } from "../../../packages/dev/testing/simulation/index.ts";
import type { Choice, Held } from "../primitives.ts";
import type { Recorder } from "../recorder.ts";
import type { Subject } from "../subject.ts";

/** The time that Node's `fetch` waits for response headers, which applies to code without its own timeout. */
export const PLATFORM_TIMEOUT_MS = 300_000;

/** Another lock in one process, with the operations that its documentation describes. */
export interface RivalClient {
  /**
   * @param key - The lock's key.
   * @returns `undefined` if the lock was not granted.
   * @throws any error: then the caller does not know.
   */
  acquire(key: string, ask: RivalAsk): Promise<RivalLease | undefined>;
}

export interface RivalAsk {
  readonly leaseMs: number;
  /** The wait that its caller wants, as far as the lock supports it; may be infinite. */
  readonly waitMs: number;
  /**
   * A unique id. The value of the lock's key starts with it, up to a "/", which connects the operation to the
   * server's state.
   */
  readonly mark: string;
}

export interface RivalLease {
  /** How long the holder may rely on the lease according to the documentation, from the grant on. */
  readonly validMs: number;
  /** @returns whether it was still held. */
  release(): Promise<boolean>;
  /** Undefined if the lock cannot be extended. @returns the additional time; `undefined` if the lock is not held. */
  extend?(byMs: number): Promise<number | undefined>;
}

const KEY_PREFIX = "lock:";

/** Adapts another lock to the work, faults and checks of ours. */
export function rivalSubject(connect: (client: SimulatedClient) => RivalClient): Subject {
  return {
    // One request that hangs, followed by the remaining work.
    settleMs: PLATFORM_TIMEOUT_MS + 100_000,
    connect({ client }) {
      const library = connect(client);
      return { choose: ({ names }, random) => choice(library, random.pick(names), client) };
    },
    watch: watchKeys,
  };
}

/** Translates the worker's calls. Options that the lock does not have are ignored. */
function choice(library: RivalClient, name: string, client: SimulatedClient): Choice {
  return {
    names: [name],
    capacity: 1,
    weight: 1,
    async acquire({ ttlMs = 0, waitMs = 0, metadata }) {
      const ask: RivalAsk = { leaseMs: ttlMs, waitMs, mark: String(metadata) };
      const lease = await library.acquire(`${KEY_PREFIX}${name}`, ask).catch(unavailable);
      if (!lease) throw Object.assign(new Error("not acquired"), { code: "timeout" });
      return held(lease, name, ttlMs, client);
    },
  };
}

function held(lease: RivalLease, name: string, leaseMs: number, { clock, machine }: SimulatedClient): Held {
  const { extend } = lease;
  const lost = new AbortController();
  // Only our clocks are wrong: other locks are tested with correct ones.
  let untilMs = clock.now() + lease.validMs * machine.rate;
  const remainingMs = () => Math.max(untilMs - clock.now(), 0);
  return {
    name,
    // It has no fencing tokens, so the recorded list is empty.
    fence: Number.NaN,
    signal: lost.signal,
    remainingMs,
    async release() {
      if (await lease.release().catch(unavailable)) return "released";
      return remainingMs() > 0 ? "lost" : "expired";
    },
    ...(extend && {
      async extend(byMs = leaseMs) {
        const longer = await extend(byMs).catch(unavailable);
        if (longer === undefined) {
          // The holder learns of a loss by this answer.
          lost.abort();
          throw Object.assign(new Error("not extended"), { code: "lost" });
        }
        untilMs += longer * machine.rate;
        return remainingMs();
      },
    }),
  };
}

/** After any failure, the caller does not know whether it has the lock. */
function unavailable(cause: unknown): never {
  throw Object.assign(new Error("unavailable", { cause }), { code: "unavailable" });
}

/** One key per name, whose value identifies the holder. */
function watchKeys({ server, time, onFault }: Simulation, { write }: Recorder): void {
  const last = new Map<string, string>();
  const look = (key: string) => {
    const value = server.command("GET", key);
    const expiry = Number(server.command("PEXPIRETIME", key));
    const seen = `${value} ${expiry}`;
    if (last.get(key) === seen) return;
    last.set(key, seen);
    const until = expiry + time.nowMs - server.wallMs();
    const holders =
      typeof value === "string" ? [{ op: value.split("/")[0] ?? "?", attempt: value, weight: 1, until }] : [];
    const name = key.slice(KEY_PREFIX.length);
    write({ type: "server", at: time.nowMs, name, capacity: 1, holders, queue: [] });
  };
  server.onCommand((args) => {
    const key = args.find((arg) => arg.startsWith(KEY_PREFIX));
    if (key !== undefined) look(key);
  });
  onFault(({ kind }) => {
    // The fault is recorded before it takes effect.
    if (kind === "lose-data" || kind === "failover")
      time.at(time.nowMs, () => [...last.keys()].forEach(look));
  });
}
