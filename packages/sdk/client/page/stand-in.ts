import { instant, msUntil, sleep } from "../../core/clock.ts";
import type { LeaseState } from "../../core/lease/lease-state.ts";
import { readRemaining } from "../transport/answers.ts";
import { extensions } from "../transport/requests.ts";
import type { Transport } from "../transport/transport.ts";
import { pageClock } from "./page-clock.ts";
import { pageWorker } from "./page-worker.ts";

/** How often a page that runs tells the worker so. */
const BEAT_MS = 1000;
/** The worker renews only after the page has been silent for this long. */
const SILENT_MS = 2000;
/** A page that is blocked for longer may hang for good, and must not keep its locks. */
const MAX_STAND_IN_MS = 600_000;
const TRIES_PER_LEASE = 6;

/** The first events after a browser has stopped a page, or after its machine has slept. */
const WAKING_EVENTS = ["resume", "visibilitychange", "keydown", "pointerdown"];

/** Lets the page's worker renew leases while the page cannot, as during a dialog or a long computation. */
export interface StandIn {
  /** Call this when the page begins to renew a lease. */
  cover(lease: LeaseState): void;
  /** Resolves once the page knows of all renewals that the worker has made so far. */
  caughtUp(): Promise<void>;
}

export function createStandIn(transport: Transport): StandIn {
  return {
    cover(lease) {
      let cancelOrder = () => {};
      let timer: unknown;
      const beat = () => {
        cancelOrder();
        cancelOrder = orderRenewals(transport, lease);
        timer = pageClock.setTimeout(beat, BEAT_MS);
      };
      beat();
      lease.onEnd(() => {
        cancelOrder();
        pageClock.clearTimeout(timer);
      });
      checkOnWaking(lease);
    },
    async caughtUp() {
      if (pageWorker().isRunning) await sleep(pageClock, 0);
    },
  };
}

/** Orders the renewals that are needed if the page falls silent now. Returns a function that cancels them. */
function orderRenewals(transport: Transport, lease: LeaseState): () => void {
  const { names, claim, ttlMs } = lease.terms;
  const rows = names.map((name) => ({ name, owner: claim.owner, attemptId: claim.attempt, ttlMs }));
  const [first, ...further] = extensions(rows);
  const request = first && transport.prepare(first.call);
  if (!request || further.length > 0 || !lease.isConfirmed) return () => {};

  const orderedAt = instant(pageClock);
  const holdLeftMs = lease.maxHold ? msUntil(pageClock, lease.maxHold.deadline) : Number.POSITIVE_INFINITY;
  const afterMs = Math.max(lease.leftMs() - ttlMs / 2, SILENT_MS);
  const forMs = Math.min(holdLeftMs - ttlMs, MAX_STAND_IN_MS);
  const repeat = { ...request, everyMs: Math.max(ttlMs / TRIES_PER_LEASE, BEAT_MS), forMs };
  return pageWorker().order({ afterMs, repeat }, ({ sentAfterMs = 0, body = {} }) => {
    const remaining = readRemaining({ status: 200, body }, rows.length);
    if (!remaining) return;
    const remainingMs = Math.min(...remaining);
    // The worker got the order after `orderedAt`, so this is no later than the real moment.
    const sentAt = { now: orderedAt.now + sentAfterMs, wall: orderedAt.wall + sentAfterMs };
    if (remainingMs > 0) lease.recordRenewal(sentAt, remainingMs);
    else if (!lease.isReleasing)
      lease.lose(sentAt.now < lease.deadline.from.now + lease.deadline.ms ? "taken" : "expired");
  });
}

/** A lease that ran out while the page was stopped is lost before the page's own listeners run. */
function checkOnWaking(lease: LeaseState): void {
  const check = ({ type }: Event) => {
    // Leaving the tab closes a dialog, and the worker's reports may then still be on their way.
    const isLeaving = type === "visibilitychange" && document.visibilityState === "hidden";
    if (!isLeaving) lease.expireIfDue();
  };
  for (const type of WAKING_EVENTS) addEventListener(type, check, true);
  lease.onEnd(() => {
    for (const type of WAKING_EVENTS) removeEventListener(type, check, true);
  });
}
