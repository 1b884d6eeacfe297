import type { LockCommands } from "../commands/lock-commands.ts";
import type { AcquireCall } from "../queue/acquire-call.ts";
import { msUntilLastPoll } from "../queue/poll-planner.ts";

// A quorum has no queue, so `acquireAll` polls for all its locks instead of waiting for them one at a time.

/** A call that polls emits its own `contended` and `waited` events. Otherwise, each lock's wait emits them. */
export function isPolling({ busy, options }: AcquireCall): boolean {
  return options.waitMs > 0 && busy?.retryInMs !== undefined;
}

/** Spreads `maxRequests` over the wait, and leaves time for a final poll. Returns `undefined` if no requests are left. */
export function pollDelayMs(
  commands: LockCommands,
  call: AcquireCall,
  retryInMs: number,
  roundTripMs: number,
): number | undefined {
  // Legacy: only the service client, which lacks `inspectAll`, has ever had this limit. Enforcing it on a `quorumStore`
  // would make working programs time out.
  const requestsLeft = commands.inspectAll
    ? Number.POSITIVE_INFINITY
    : call.options.maxRequests - call.requests;
  if (requestsLeft <= 0) return undefined;
  const leftMs = call.leftMs();
  const spreadDelayMs = Number.isFinite(leftMs) ? leftMs / requestsLeft : 0;
  return Math.min(Math.max(retryInMs, spreadDelayMs), msUntilLastPoll(leftMs, roundTripMs));
}
