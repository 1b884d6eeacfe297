import { instant, msUntil, sleep } from "../../core/clock.ts";
import { locksToExtend } from "../../core/lease/extend.ts";
import type { LeaseState } from "../../core/lease/lease-state.ts";
import { extendCalls } from "../transport/build-requests.ts";
import { readRemainingMs } from "../transport/parse-responses.ts";
import type { Transport } from "../transport/transport.ts";
import { pageWorker } from "./timer-worker.ts";
import { pageClock } from "./worker-timer-clock.ts";

/** Interval between the page's heartbeats to the worker. */
const HEARTBEAT_INTERVAL_MS = 1000;
/** The worker renews only after the page has been silent for this long. */
const HEARTBEAT_TIMEOUT_MS = 2000;
/** The worker stops renewing after this long, because a page that's still blocked may be permanently hung. */
const MAX_WORKER_RENEWAL_MS = 600_000;
const RENEWAL_TRIES_PER_TTL = 6;

/** The first events to fire after a page freeze or system sleep. */
const RESUME_EVENTS = ["resume", "visibilitychange", "keydown", "pointerdown"];

/** Lets the worker renew leases while the page is blocked, such as by a dialog or long computation. */
export interface WorkerRenewal {
  /** Call this when the page begins to renew a lease. */
  track(lease: LeaseState): void;
  /** Resolves once the page has processed the worker's renewals so far. */
  flush(): Promise<void>;
}

export function createWorkerRenewal(transport: Transport): WorkerRenewal {
  return {
    track(lease) {
      let cancelRenewals = () => {};
      let timer: unknown;
      const heartbeat = () => {
        cancelRenewals();
        cancelRenewals = scheduleRenewals(transport, lease);
        timer = pageClock.setTimeout(heartbeat, HEARTBEAT_INTERVAL_MS);
      };
      heartbeat();
      lease.onEnd(() => {
        cancelRenewals();
        pageClock.clearTimeout(timer);
      });
      checkExpiryOnResume(lease);
    },
    async flush() {
      if (pageWorker().isRunning) await sleep(pageClock, 0);
    },
  };
}

/**
 * Tells the worker how to renew the lease if the page stops sending heartbeats. Returns a cancel function, which the
 * next heartbeat calls.
 */
function scheduleRenewals(transport: Transport, lease: LeaseState): () => void {
  const { names, ttlMs } = lease.terms;
  const leasesToExtend = locksToExtend(lease, ttlMs).map(({ attempt, ...row }) => ({
    ...row,
    attemptId: attempt,
  }));
  const [firstBatch, ...extraBatches] = extendCalls(leasesToExtend);
  const request = firstBatch && transport.prepare(firstBatch.call);
  if (!request || extraBatches.length > 0 || !lease.isConfirmed || lease.isRenewalPaused) return () => {};

  const scheduledAt = instant(pageClock);
  const remainingHoldMs = lease.maxHold
    ? msUntil(pageClock, lease.maxHold.deadline)
    : Number.POSITIVE_INFINITY;
  const afterMs = Math.max(lease.leftMs() - ttlMs / 2, HEARTBEAT_TIMEOUT_MS);
  const forMs = Math.min(remainingHoldMs - ttlMs, MAX_WORKER_RENEWAL_MS);
  const repeat = {
    ...request,
    everyMs: Math.max(ttlMs / RENEWAL_TRIES_PER_TTL, HEARTBEAT_INTERVAL_MS),
    forMs,
  };
  return pageWorker().schedule({ afterMs, repeat }, ({ sentAfterMs = 0, body = {} }) => {
    const remainingMsList = readRemainingMs({ status: 200, body }, leasesToExtend.length);
    if (!remainingMsList) return;
    const remainingMs = Math.min(...remainingMsList);
    lease.lostNames = names.filter((_, i) => remainingMsList[i] === 0);
    // Estimate when the worker sent the renewal. The worker received the order after `scheduledAt`, so the estimate is
    // never later than the actual send time.
    const sentAt = { now: scheduledAt.now + sentAfterMs, wall: scheduledAt.wall + sentAfterMs };
    if (remainingMs > 0) lease.recordRenewal(sentAt, remainingMs);
    else if (!lease.isReleasing)
      lease.lose(sentAt.now < lease.deadline.from.now + lease.deadline.ms ? "taken" : "expired");
  });
}

/**
 * When the page wakes from a freeze or system sleep, marks the lease as lost if it has expired. This happens before the
 * page's own event listeners run.
 */
function checkExpiryOnResume(lease: LeaseState): void {
  const checkExpiry = ({ type }: Event) => {
    // Skip the check when the user leaves the tab. Leaving dismisses any open dialog. The worker may have renewed the
    // lease during that dialog, and the page may not have received those renewals yet.
    const isLeaving = type === "visibilitychange" && document.visibilityState === "hidden";
    if (!isLeaving) lease.expireIfDue();
  };
  for (const type of RESUME_EVENTS) addEventListener(type, checkExpiry, true);
  lease.onEnd(() => {
    for (const type of RESUME_EVENTS) removeEventListener(type, checkExpiry, true);
  });
}
