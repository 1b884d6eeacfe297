import { onAbort } from "../abort-signals.ts";
import type { LocksContext } from "../calls/client-context.ts";
import { randomFraction, sleep } from "../clock.ts";
import { mutex } from "../commands/acquire-attempt-fields.ts";
import { checkReadable } from "../commands/run-lock-script.ts";
import { makeDisposable } from "../disposable.ts";
import { keepAlive } from "../lease/held-lease.ts";
import { parseOptions } from "../lease/parse-options.ts";
import { withinTtlLimit } from "../lease/ttl-limit.ts";
import { acquire } from "../queue/acquire.ts";
import type { Json, ReleaseOutcome } from "../types.ts";
import { checkKnown, checkMs, checkSignal } from "../validate-arguments.ts";
import { type Holder, toInspection } from "./lock-inspection.ts";

/** Options for an election's `campaign`. */
export interface CampaignOptions {
  /** Withdraws the candidacy, rejecting with the signal's reason. Has no effect once elected. */
  readonly signal?: AbortSignal;
  /** Visible to observers of the leader. Up to 1,024 characters of JSON. Don't include secrets. */
  readonly metadata?: Json;
  /**
   * How long until a dead leader is replaced. Range: 10 to 86,400,000 ms. Default: 30,000. A shorter `maxHoldMs` lowers
   * the default.
   */
  readonly ttlMs?: number;
  /**
   * Maximum time a leader serves before the next is elected. Range: 10 (or `ttlMs`, if you set it) to
   * 2,147,483,647 ms. Default: no limit.
   */
  readonly maxHoldMs?: number;
}

/**
 * A leadership term, renewed until the leader resigns or loses it. Reading `signal` keeps a Node process alive until
 * then.
 *
 * Stop leading when `signal` aborts. Send `fence` with every write, because a paused process only learns afterward that
 * it was replaced. Closing the client aborts `signal`, and the leader then has until `until` to resign.
 */
export interface Leadership extends AsyncDisposable {
  /** The fencing token, a safe integer greater than every previous leader's. */
  readonly fence: number;
  /**
   * Aborts with a `LockLostError` when leadership ends without `resign()`. The error's `reason` is `expired` if renewal
   * failed, `taken` if the lease was force-released or stolen, or `max-hold` after `maxHoldMs`. Campaign again to
   * continue.
   */
  readonly signal: AbortSignal;
  /** Returns how many milliseconds the leader can still rely on its leadership, or 0 once it has ended. */
  remainingMs(): number;
  /**
   * Hands leadership to the next candidate. Subsequent calls return the same result.
   *
   * @throws HoldfastError `unavailable` if the store doesn't respond. The resignation continues in the background, and
   * the next candidate is elected within `ttlMs`.
   */
  resign(): Promise<ReleaseOutcome>;
}

/** Public information about the leader. Timestamps are epoch milliseconds on the local clock. */
export type Leader = Pick<Holder, "hash" | "metadata" | "fence" | "since" | "expiresAt">;

/** Options for an election's `observe`. */
export interface ObserveOptions {
  /** Stops the iteration, rejecting with the signal's reason. */
  readonly signal?: AbortSignal;
  /**
   * Average polling interval. Range: 100 to 3,600,000 ms. Default: 5,000, which is 17,280 requests per day at 3 billed
   * commands each.
   */
  readonly intervalMs?: number;
}

/**
 * Elects one leader at a time. The leader holds the mutex with the same name, which is also available through
 * `locks.acquire`.
 */
export interface Election {
  /**
   * Waits indefinitely for this candidate to become the leader. Candidates are elected in FIFO order, and a dead
   * candidate is skipped after 2 seconds.
   *
   * @throws HoldfastError `unavailable` if the store doesn't respond, or `kind-mismatch` if the name belongs to another
   * kind of lock; the signal's reason if aborted. In each case, the candidacy is withdrawn.
   * @example
   * ```ts
   * await using leadership = await locks.election("reports").campaign({ metadata: { host } });
   * await run({ signal: leadership.signal, fence: leadership.fence });
   * ```
   */
  campaign(options?: CampaignOptions): Promise<Leadership>;
  /**
   * Returns the current leader, or `undefined`. Sends one request.
   *
   * @throws HoldfastError `unavailable` or `kind-mismatch`.
   */
  leader(): Promise<Leader | undefined>;
  /**
   * Yields the current leader (`undefined` if there is none), then each new leader. Polls every `intervalMs`, and up to
   * four times as often when the leader's lease is about to expire. A leader who is replaced before the next poll is
   * missed.
   *
   * The iteration rejects with the signal's reason if aborted, or with HoldfastError `unavailable` if the store doesn't
   * respond. Iterate again to continue.
   *
   * @throws HoldfastError `invalid-argument` for invalid options.
   * @example
   * ```ts
   * for await (const leader of election.observe({ signal })) console.log(leader?.metadata ?? "no leader");
   * ```
   */
  observe(options?: ObserveOptions): AsyncIterable<Leader | undefined>;
}

const CAMPAIGN_OPTIONS = ["signal", "metadata", "ttlMs", "maxHoldMs"];
/** Abort reason for a normal loop exit. */
const LOOP_EXIT_REASON = "the iteration was stopped";

export function createElection(context: LocksContext, name: string): Election {
  const { clock } = context;

  async function findLeader(signal?: AbortSignal): Promise<Leader | undefined> {
    const reply = await context.backgroundReleases.after([name], signal, () =>
      context.commands.inspect(name, 1, { signal }),
    );
    const { kind = "mutex", capacity, holders } = toInspection(name, reply, clock.wall());
    if (kind !== "mutex") checkReadable(name, ["kind", kind, capacity]);
    const [holder] = holders;
    if (!holder) return undefined;
    const { weight: _, mode: __, ...leader } = holder;
    return leader;
  }

  async function* watchLeaderChanges(
    intervalMs: number,
    signal: AbortSignal | undefined,
    controller: AbortController,
  ): AsyncGenerator<Leader | undefined, undefined> {
    signal?.throwIfAborted();
    const removeAbortListener = onAbort(signal, () => controller.abort(signal?.reason));
    try {
      let lastFence: number | undefined;
      for (let isFirstPoll = true; ; isFirstPoll = false) {
        const leader = await findLeader(controller.signal);
        if (isFirstPoll || leader?.fence !== lastFence) yield leader;
        lastFence = leader?.fence;
        // If the lease is due to expire before the next regular poll, poll shortly after the expiry instead. A lease
        // that close to expiring normally means the leader is dead, because a live leader renews much earlier. Jitter
        // keeps observers from polling simultaneously.
        const jitterFraction = randomFraction(clock);
        const leaseRemainingMs = leader
          ? Math.max(leader.expiresAt - clock.wall(), 0)
          : Number.POSITIVE_INFINITY;
        const pollDelayMs = Math.min(
          intervalMs * (0.75 + jitterFraction / 2),
          leaseRemainingMs + intervalMs * (0.25 + jitterFraction / 4),
        );
        await sleep(clock, pollDelayMs, controller.signal);
      }
    } catch (error) {
      if (error !== LOOP_EXIT_REASON) throw error;
    } finally {
      removeAbortListener();
    }
  }

  return {
    async campaign(options = {}) {
      const { maxHoldMs, ...otherOptions } = checkKnown(options, CAMPAIGN_OPTIONS, "campaign option");
      const renew = maxHoldMs === undefined || { maxHoldMs };
      const campaignOptions = {
        ...parseOptions({ ...otherOptions, renew }, context.defaults, true),
        // A limit would elect the next leader while this one is still stopping.
        ...(maxHoldMs === undefined && { maxHoldMs: Number.POSITIVE_INFINITY }),
        // Candidates wait indefinitely in FIFO order, regardless of client defaults.
        waitMs: Number.POSITIVE_INFINITY,
        fair: true,
        maxWaiters: 0,
        maxRequests: Number.POSITIVE_INFINITY,
        purpose: "election",
      } as const;
      const lease = await context.closeController.run(campaignOptions, (options) =>
        withinTtlLimit(clock, options, (options) => acquire(context.current, mutex(name), options)),
      );
      const leadership = {
        fence: lease.fence,
        get signal() {
          // Keep Node alive, because the caller may be waiting only on this signal.
          keepAlive(lease);
          return lease.signal;
        },
        remainingMs: () => lease.remainingMs(),
        resign: () => lease.release(),
        // Otherwise, logging would read `signal`.
        toJSON: () => lease.toJSON(),
      };
      return makeDisposable(leadership, () => lease.dispose());
    },
    leader: () => findLeader(),
    observe(options = {}) {
      const { signal, intervalMs = 5000 } = checkKnown(options, ["signal", "intervalMs"], "observe option");
      checkMs("intervalMs", intervalMs, 100, 3_600_000);
      checkSignal(signal);
      return {
        [Symbol.asyncIterator]() {
          const controller = new AbortController();
          const leaderChanges = watchLeaderChanges(intervalMs, signal, controller);
          return {
            next: () => leaderChanges.next(),
            return() {
              // A generator's `return()` waits for the current step, which may be a long sleep, so abort it first.
              controller.abort(LOOP_EXIT_REASON);
              return leaderChanges.return(undefined);
            },
          };
        },
      };
    },
  };
}
