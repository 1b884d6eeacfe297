import { elapsedMs, type Instant, sleep } from "../clock.ts";
import type { StoreLeaseCommands } from "../commands/lease-commands.ts";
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

/**
 * Through the service, polling honors `maxRequests` and keeps its attempt if a poll fails. Legacy: a `quorumStore`
 * has never done either, and enforcing the limit would make working programs time out.
 */
export function isPollingService(
  { isServiceClient = false }: StoreLeaseCommands,
  call: AcquireCall,
): boolean {
  return isServiceClient && isPolling(call);
}

export function pollsLeft(commands: LockCommands, call: AcquireCall): number {
  return isPollingService(commands, call)
    ? call.options.maxRequests - call.requests
    : Number.POSITIVE_INFINITY;
}

/** Whether to poll again after `unavailable`. Through the service, the limits are the same as for a single lock. */
export function canPollAgain(commands: LockCommands, call: AcquireCall): boolean {
  if (!isPollingService(commands, call)) return isPolling(call);
  return pollsLeft(commands, call) > 0 && call.msSinceBusyReply() < QUEUE_RETENTION_MS;
}

/** Spreads the remaining polls over the wait, and leaves time for a final one. Throws if the wait is over. */
export async function sleepUntilNextPoll(
  { clock, commands }: WaitContext<LockCommands>,
  call: AcquireCall,
  lastSentAt: Instant,
): Promise<void> {
  const { name, retryInMs = 0 } = call.busy as BusyReply;
  const [leftMs, pollCount] = [call.leftMs(), pollsLeft(commands, call)];
  if (leftMs <= 0 || pollCount <= 0) throw call.timeoutError(name);
  const spreadDelayMs = Number.isFinite(leftMs) ? leftMs / pollCount : 0;
  const lastPollInMs = msUntilLastPoll(leftMs, elapsedMs(clock, lastSentAt));
  await sleep(clock, Math.min(Math.max(retryInMs, spreadDelayMs), lastPollInMs), call.options.signal);
}
