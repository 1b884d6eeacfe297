import type { AttemptTerms, Claim, Target } from "../core/commands/attempt-types.ts";
import { groupBy } from "../core/commands/cluster-slots.ts";
import type { Clock } from "../core/index.ts";
import { countBytes, releaseCalls, withdrawCalls } from "./transport/build-requests.ts";
import type { ServiceCall } from "./transport/transport.ts";

/** An attempt that may have a lease, a queue entry, or an in-flight request at the service. */
export interface OpenAttempt {
  readonly name: string;
  readonly claim: Claim;
  /** The acquire request. Undefined if another process acquired the lease. */
  readonly asked?: { readonly target: Target; readonly terms: AttemptTerms } | undefined;
  readonly fence?: number | undefined;
}

export interface QueuePosition {
  /** Starts at 1. */
  readonly position: number;
  /** Time until the current lease expires, unless it's extended. */
  readonly freeInMs: number;
  readonly hash: string | undefined;
}

export interface AttemptListener {
  onPlace?(position: QueuePosition): void;
  /** Called when retrying a request that has failed more than once. */
  onNoResponse?(): void;
  /** Called when an extend request is sent. `extended` rejects if it fails. */
  onExtending?(extendPromise: Promise<unknown>): void;
}

interface AttemptEntry extends OpenAttempt {
  fence?: number | undefined;
  readonly since: number;
  /** When the lease expires, on the monotonic clock. */
  endsAt: number;
  /** How long the attempt waited before a wake-up granted the lease. Cleared once reported to the service. */
  unreportedWaitMs?: number | undefined;
  /** Another process may have adopted the lease, so only an explicit release ends it. */
  isHandedOver?: boolean;
}

/**
 * Called with the attempt before each request that may create a lease or queue entry. Called with `undefined` once the
 * attempt has no lease or queue entry.
 */
export type OpenAttemptListener = (key: string, openAttempt: OpenAttempt | undefined) => void;

const MAX_RELEASED_KEYS = 10_000;

const entryKey = (name: string, { attempt, owner }: Claim) => `${attempt} ${owner} ${name}`;

export type AttemptTracker = ReturnType<typeof createAttemptTracker>;

/** Tracks open attempts locally, because there's no time to query the service when the page unloads. */
export function createAttemptTracker(clock: Clock, listener?: OpenAttemptListener) {
  const entries = new Map<string, AttemptEntry>();
  const attemptListeners = new Map<string, AttemptListener>();
  const releasedKeys = new Set<string>();
  let sweepThreshold = 100;

  function removeExpired(): void {
    if (entries.size < sweepThreshold) return;
    const now = clock.now();
    for (const [key, { endsAt }] of entries) if (endsAt < now) remove(key);
    sweepThreshold = Math.max(100, entries.size * 2);
  }

  function remove(key: string): void {
    if (entries.delete(key)) listener?.(key, undefined);
  }

  function notify(key: string, { name, claim, asked, fence, isHandedOver }: AttemptEntry): void {
    listener?.(key, isHandedOver ? undefined : { name, claim, asked, fence });
  }

  const all = (): OpenAttempt[] => [...entries.values()].filter(({ isHandedOver }) => !isHandedOver);

  return {
    /** Call this before each request. Returns the time since the attempt's first request. */
    asked(target: Target, claim: Claim, terms: AttemptTerms): number {
      const key = entryKey(target.name, claim);
      const existingEntry = entries.get(key);
      if (existingEntry) return clock.now() - existingEntry.since;
      removeExpired();
      const entry: AttemptEntry = {
        name: target.name,
        claim,
        asked: { target, terms },
        since: clock.now(),
        endsAt: Number.POSITIVE_INFINITY,
      };
      entries.set(key, entry);
      notify(key, entry);
      return 0;
    },
    granted(name: string, claim: Claim, fence: number, remainingMs: number): void {
      const key = entryKey(name, claim);
      const previousEntry = entries.get(key);
      const now = clock.now();
      const entry: AttemptEntry = {
        since: now,
        ...previousEntry,
        name,
        claim,
        fence,
        endsAt: now + remainingMs,
      };
      // The service confirmed this grant, so it already knows the wait time.
      entry.unreportedWaitMs = undefined;
      entries.set(key, entry);
      if (previousEntry?.fence !== fence) notify(key, entry);
    },
    recordHandover(name: string, claim: Claim): void {
      const key = entryKey(name, claim);
      const entry = entries.get(key);
      if (!entry || entry.isHandedOver) return;
      entry.isHandedOver = true;
      notify(key, entry);
    },
    queued: ({ attempt }: Claim, position: QueuePosition): void =>
      attemptListeners.get(attempt)?.onPlace?.(position),
    reportNoResponse: ({ attempt }: Claim): void => attemptListeners.get(attempt)?.onNoResponse?.(),
    reportExtending: ({ attempt }: Claim, extendPromise: Promise<unknown>): void =>
      attemptListeners.get(attempt)?.onExtending?.(extendPromise),
    watchAttempt(attempt: string, listener: AttemptListener): () => void {
      attemptListeners.set(attempt, listener);
      return () => attemptListeners.delete(attempt);
    },
    /** Returns false if no open attempt has this nonce. */
    recordWakeUpGrant(nonce: string, fence: number): boolean {
      for (const [key, entry] of entries) {
        if (entry.asked?.terms.nonce !== nonce) continue;
        entry.fence = fence;
        entry.unreportedWaitMs ??= clock.now() - entry.since;
        entry.endsAt = clock.now() + entry.asked.terms.ttlMs;
        notify(key, entry);
        return true;
      }
      return false;
    },
    /**
     * Returns how long the attempt waited before a wake-up granted the lease. Also clears that value, so only one
     * request reports it to the service.
     */
    unreportedWaitMs(name: string, claim: Claim): number | undefined {
      const entry = entries.get(entryKey(name, claim));
      const waitedMs = entry?.unreportedWaitMs;
      if (entry) entry.unreportedWaitMs = undefined;
      return waitedMs === undefined ? undefined : Math.round(waitedMs);
    },
    extended(name: string, claim: Claim, remainingMs: number): void {
      const key = entryKey(name, claim);
      const entry = entries.get(key);
      if (entry && remainingMs > 0) entry.endsAt = clock.now() + remainingMs;
      else remove(key);
    },
    ended: (name: string, claim: Claim): void => remove(entryKey(name, claim)),
    all,
    hasOpenAttempts: (): boolean => [...entries.values()].some(({ endsAt }) => endsAt > clock.now()),
    /** Whether the page has released this attempt. If so, the attempt must not send more requests. */
    isReleased: (claim: Claim): boolean => releasedKeys.has(entryKey("", claim)),
    /** Drops all attempts except `keptClaims` so the page can release them. Waiters find out on their next request. */
    abandon(keptClaims: readonly Claim[] = []): OpenAttempt[] {
      const keptKeys = new Set(keptClaims.map((claim) => entryKey("", claim)));
      const abandonedAttempts = all().filter(({ claim }) => !keptKeys.has(entryKey("", claim)));
      for (const { name, claim } of abandonedAttempts) {
        releasedKeys.add(entryKey("", claim));
        remove(entryKey(name, claim));
      }
      // The oldest entries can be evicted, because those attempts have certainly noticed their release by now.
      for (const key of releasedKeys) if (releasedKeys.size > MAX_RELEASED_KEYS) releasedKeys.delete(key);
      return abandonedAttempts;
    },
  };
}

/** Browsers limit a closing page's requests to 64 KiB including headers (Fetch standard). */
const MAX_BEACON_BYTES = 60_000;

export function cleanupCalls(openAttempts: readonly OpenAttempt[]): ServiceCall[] {
  const sortedAttempts = [...openAttempts].sort((a, b) => Number(!a.fence) - Number(!b.fence));
  const groupKey = (attempt: OpenAttempt) =>
    attempt.fence ? entryKey("", attempt.claim) : attempt.asked?.terms;
  return groupBy(sortedAttempts, groupKey).flatMap((group) => {
    const [{ fence, claim, asked }] = group;
    if (fence)
      return releaseCalls(
        group.map(({ name, fence = 0 }) => ({ name, fence })),
        claim,
      );
    const targets = group.flatMap((attempt) => attempt.asked?.target ?? []);
    return asked ? withdrawCalls(targets, claim, asked.terms) : [];
  });
}

export function limitToBeaconSize(calls: readonly ServiceCall[]): ServiceCall[] {
  let remainingBytes = MAX_BEACON_BYTES;
  return calls.filter(({ body = {} }) => {
    const bytes = countBytes(body);
    if (bytes > remainingBytes) return false;
    remainingBytes -= bytes;
    return true;
  });
}
