import {
  type Clock,
  type Deadline,
  driftFree,
  elapsedMs,
  type Instant,
  instant,
  reliableMs,
} from "../clock.ts";

/** An estimate of one server's clock, by its latest reply. */
export interface ServerClock {
  /** Adds a reply: the server's clock showed `serverNow` at some moment after `sentAt`, when the request was sent. */
  note(sentAt: Instant, serverNow: number): void;
  /** The local deadline of a lease of `leaseMs` that was granted when the server's clock showed `grantedAt`. */
  deadline(grantedAt: number, leaseMs: number): Deadline | undefined;
}

/**
 * A notification says when the lock was granted by the server's clock. To convert that to the local clock, take a reply
 * with the server's time: the server read `serverNow` no earlier than `sentAt`. So the grant happened no earlier than
 * `sentAt` + (`grantedAt` − `serverNow`) − drift. A lease that counts from there cannot outlast the one on the server,
 * however late the notification arrives.
 *
 * If the server's clock jumps ahead, the result would be in the future, so it is limited to the time when the
 * notification arrived.
 */
export function createServerClock(clock: Clock): ServerClock {
  let latest: { readonly sentAt: Instant; readonly serverNow: number } | undefined;
  return {
    note(sentAt, serverNow) {
      latest = { sentAt, serverNow };
    },
    deadline(grantedAt, leaseMs) {
      if (!latest) return undefined;
      const { sentAt, serverNow } = latest;
      const sinceMs = grantedAt - serverNow;
      // If the grant is older than the reply, count back, and assume that the server's clock was slow.
      const laterMs = sinceMs >= 0 ? driftFree(sinceMs) : 2 * sinceMs - driftFree(sinceMs);
      const granted = { now: sentAt.now + laterMs, wall: sentAt.wall + laterMs };
      const from = elapsedMs(clock, granted) < 0 ? instant(clock) : granted;
      return { from, ms: reliableMs(leaseMs) };
    },
  };
}
