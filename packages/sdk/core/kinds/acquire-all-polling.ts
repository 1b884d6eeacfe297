import { elapsedMs, type Instant, sleep } from "../clock.ts";
import type { LockCommands } from "../commands/lock-commands.ts";
import type { AcquireCall, BusyReply } from "../queue/acquire-call.ts";
import { msUntilLastPoll } from "../queue/poll-planner.ts";
import { QUEUE_RETENTION_MS } from "../queue/wait.ts";
import type { WaitContext } from "../queue/wait-context.ts";

// A quorum has no queue, so `acquireAll` polls for all its locks instead of waiting for them one at a time.

/** A call that polls emits its own `contended` and `waited` events. Otherwise, each lock's wait emits them. */
export function isPolling({ busy, options }: AcquireCall): boolean {
  return options.waitMs > 0 && busy?.retryInMs !== undefined;
}

/** A call that doesn't poll applies `maxRequests` to each lock that it waits for instead. */
export function pollsLeft(call: AcquireCall): number {
  return isPolling(call) ? call.options.maxRequests - call.requests : Number.POSITIVE_INFINITY;
}

/** Whether to poll again after `unavailable`. The limits are the same as for a single lock. */
export function canPollAgain(call: AcquireCall): boolean {
  return isPolling(call) && pollsLeft(call) > 0 && call.msSinceBusyReply() < QUEUE_RETENTION_MS;
}

/** Spreads the remaining polls over the wait, and leaves time for a final one. Throws if the wait is over. */
export async function sleepUntilNextPoll(
  { clock }: WaitContext<LockCommands>,
  call: AcquireCall,
  lastSentAt: Instant,
): Promise<void> {
  const { name, retryInMs = 0 } = call.busy as BusyReply;
  const [leftMs, pollCount] = [call.leftMs(), pollsLeft(call)];
  if (leftMs <= 0 || pollCount <= 0) throw call.timeoutError(name);
  const spreadDelayMs = Number.isFinite(leftMs) ? leftMs / pollCount : 0;
  const lastPollInMs = msUntilLastPoll(leftMs, elapsedMs(clock, lastSentAt));
  await sleep(clock, Math.min(Math.max(retryInMs, spreadDelayMs), lastPollInMs), call.options.signal);
}
