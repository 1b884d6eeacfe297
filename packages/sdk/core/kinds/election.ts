import { abortWith, onAbort } from "../abort.ts";
import type { LocksContext } from "../calls/context.ts";
import { checkKnown, checkMs, checkSignal } from "../check.ts";
import { randomFraction, sleep } from "../clock.ts";
import { checkReadable } from "../commands/script-caller.ts";
import { mutex } from "../commands/target.ts";
import { disposable } from "../disposable.ts";
import { keepAlive } from "../lease/held-lease.ts";
import { parseOptions } from "../lease/options.ts";
import { acquire } from "../queue/acquire.ts";
import type { Json, ReleaseOutcome } from "../values.ts";
import { type Holder, inspection } from "./inspection.ts";

/** The options of an election's `campaign`. */
export interface CampaignOptions {
  /** Cancels the candidacy; the call rejects with the signal's reason. No effect once elected. */
  readonly signal?: AbortSignal;
  /** Shown to observers of the leader. At most 1,024 characters of JSON. Not for secrets. */
  readonly metadata?: Json;
  /** How long until a dead leader is replaced. 10 to 86,400,000 ms; default 30,000. */
  readonly ttlMs?: number;
  /**
   * The longest time that one leader stays before the next is elected. `ttlMs` to 2,147,483,647 ms; default 86,400,000
   * (24 h), or `ttlMs` if that is longer.
   */
  readonly maxHoldMs?: number;
}

/**
 * Leadership, renewed until it is resigned or lost. Reading `signal` keeps a Node process alive until then.
 *
 * Stop leading when `signal` aborts, and send `fence` with all writes of the leader: a process that was frozen notices
 * only afterwards that it was replaced.
 */
export interface Leadership extends AsyncDisposable {
  /** The fencing token, greater than that of every earlier leader. A safe integer. */
  readonly fence: number;
  /**
   * Aborts with a `LockLostError` when leadership ends without `resign()`. Its `reason` is `expired` if renewal failed,
   * `taken` if the lease was force-released or stolen, and `max-hold` after `maxHoldMs`. Campaign again to continue.
   */
  readonly signal: AbortSignal;
  /** How long the leader may still rely on its leadership, in milliseconds; 0 after its end. */
  remainingMs(): number;
  /**
   * Hands over to the next candidate. Further calls return the same result.
   *
   * @throws HoldfastError `unavailable` when the store did not answer. Resigning continues in the background, and the
   * next candidate is elected after `ttlMs` at the latest.
   */
  resign(): Promise<ReleaseOutcome>;
}

/** Public information about the leader. Times are by the local clock, in milliseconds since the epoch. */
export type Leader = Pick<Holder, "hash" | "metadata" | "fence" | "since" | "expiresAt">;

/** The options of an election's `observe`. */
export interface ObserveOptions {
  /** Ends the iteration, which rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /**
   * Average time between polls. 100 to 3,600,000 ms; default 5,000, which is 17,280 requests a day with 3 billed
   * commands each.
   */
  readonly intervalMs?: number;
}

/** Elects one leader at a time. The leader holds the mutex of the same name, which `locks.acquire` can also take. */
export interface Election {
  /**
   * Waits until this candidate is the leader, without a time limit. Candidates are elected in order of arrival; a dead
   * one is skipped after 2 seconds.
   *
   * @throws HoldfastError `unavailable` when the store did not answer, `kind-mismatch` when the name is another kind of
   * lock; the signal's reason when it aborts. The candidacy is withdrawn in each case.
   * @example
   * ```ts
   * await using leadership = await locks.election("reports").campaign({ metadata: { host } });
   * await run({ signal: leadership.signal, fence: leadership.fence });
   * ```
   */
  campaign(options?: CampaignOptions): Promise<Leadership>;
  /**
   * Returns the current leader, or `undefined`. One request.
   *
   * @throws HoldfastError `unavailable`, `kind-mismatch`.
   */
  leader(): Promise<Leader | undefined>;
  /**
   * Yields the current leader (`undefined` if there is none), then each new one. It polls every `intervalMs`, and up to
   * four times as often when the leader's lease is about to end. It misses a leader that was replaced before the next
   * poll.
   *
   * The iteration rejects with the signal's reason when that aborts, and with HoldfastError `unavailable` when the
   * store does not answer. Iterate again to continue.
   *
   * @throws HoldfastError `invalid-argument` for options that cannot work.
   * @example
   * ```ts
   * for await (const leader of election.observe({ signal })) console.log(leader?.metadata ?? "no leader");
   * ```
   */
  observe(options?: ObserveOptions): AsyncIterable<Leader | undefined>;
}

const KNOWN = ["signal", "metadata", "ttlMs", "maxHoldMs"];
/** The reason of an abort by the end of the loop, which is no error. */
const STOPPED = "the iteration was stopped";

export function election(context: LocksContext, name: string): Election {
  const { clock } = context;

  async function findLeader(signal?: AbortSignal): Promise<Leader | undefined> {
    const reply = await context.releases.after([name], signal, () =>
      context.commands.inspect(name, 1, { signal }),
    );
    const { kind = "mutex", capacity, holders } = inspection(name, reply, clock.wall());
    if (kind !== "mutex") checkReadable(name, ["kind", kind, capacity]);
    const [holder] = holders;
    if (!holder) return undefined;
    const { weight: _, mode: __, ...leader } = holder;
    return leader;
  }

  async function* changes(
    intervalMs: number,
    signal: AbortSignal | undefined,
    end: AbortController,
  ): AsyncGenerator<Leader | undefined, undefined> {
    signal?.throwIfAborted();
    const unsubscribe = onAbort(signal, () => abortWith(end, signal?.reason));
    try {
      let known: number | undefined;
      for (let first = true; ; first = false) {
        const leader = await findLeader(end.signal);
        if (first || leader?.fence !== known) yield leader;
        known = leader?.fence;
        // Until soon after the lease expires, if that is earlier: a live leader renews it long before. Randomized, so that
        // many observers do not poll at once.
        const spread = randomFraction(clock);
        const leaseMs = leader ? Math.max(leader.expiresAt - clock.wall(), 0) : Number.POSITIVE_INFINITY;
        const pauseMs = Math.min(
          intervalMs * (0.75 + spread / 2),
          leaseMs + intervalMs * (0.25 + spread / 4),
        );
        await sleep(clock, pauseMs, end.signal);
      }
    } catch (error) {
      if (error !== STOPPED) throw error;
    } finally {
      unsubscribe();
    }
  }

  return {
    async campaign(options = {}) {
      const { maxHoldMs, ...rest } = checkKnown(options, KNOWN, "campaign option");
      const renew = maxHoldMs === undefined || { maxHoldMs };
      const candidacy = {
        ...parseOptions({ ...rest, renew }, context.defaults, true),
        // Candidates wait in order and without a limit, whatever the client's defaults are.
        waitMs: Number.POSITIVE_INFINITY,
        fair: true,
        maxWaiters: 0,
        maxRequests: Number.POSITIVE_INFINITY,
        purpose: "election",
      } as const;
      const lease = await context.closing.run(candidacy, (options) =>
        acquire(context.current, mutex(name), options),
      );
      const leadership = {
        fence: lease.fence,
        get signal() {
          // Keep a Node process alive: the caller may wait for this signal alone.
          keepAlive(lease);
          return lease.signal;
        },
        remainingMs: () => lease.remainingMs(),
        resign: () => lease.release(),
      };
      return disposable(leadership, () => lease.dispose());
    },
    leader: () => findLeader(),
    observe(options = {}) {
      const { signal, intervalMs = 5000 } = checkKnown(options, ["signal", "intervalMs"], "observe option");
      checkMs("intervalMs", intervalMs, 100, 3_600_000);
      checkSignal(signal);
      return {
        [Symbol.asyncIterator]() {
          const end = new AbortController();
          const leaders = changes(intervalMs, signal, end);
          return {
            next: () => leaders.next(),
            return() {
              // A generator's `return()` waits for the current step, which may be a long pause. So abort that first.
              abortWith(end, STOPPED);
              return leaders.return(undefined);
            },
          };
        },
      };
    },
  };
}
