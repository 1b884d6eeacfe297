import { onAbort } from "../abort.ts";
import { backgroundTimer, type Clock } from "../clock.ts";
import { HoldfastError, hasCode } from "../errors.ts";
import { notify } from "../events.ts";
import { isWorkerd } from "../request-scope.ts";
import type { SendCommands, SendOutcome } from "./replies.ts";
import { rejectsAllCommands } from "./server-error.ts";

/** Each concurrent request needs its own connection, and file descriptors are limited. */
const MAX_CONCURRENT_REQUESTS = 32;
/** Workers queue any requests beyond this limit. */
const MAX_CONCURRENT_IN_WORKER = 6;
/** Maximum commands per request. Every caller in a batch waits for its last command, so large batches add latency. */
const MAX_BATCH_COMMANDS = 100;
/** Maximum batch body size: nginx accepts 1 MiB by default, and Upstash 10 MB. A larger command is sent alone. */
const MAX_BATCH_BYTES = 1_000_000;
/** Maximum time a command stays queued, since the server may never respond to earlier requests. */
const MAX_WAIT_MS = 100;

interface QueuedCall {
  readonly commands: readonly (readonly string[])[];
  readonly bytes: number;
  readonly signal: () => AbortSignal;
  readonly onResend: (() => void) | undefined;
  resolve(outcomes: readonly SendOutcome[]): void;
  reject(error: unknown): void;
}

/**
 * Limits concurrent requests. At the limit, commands queue until the next response and are then batched in call order.
 * A call that would succeed alone also succeeds in a batch.
 */
export function batchRequests(clock: Clock, send: SendCommands): SendCommands {
  const maxConcurrent = isWorkerd() ? MAX_CONCURRENT_IN_WORKER : MAX_CONCURRENT_REQUESTS;
  let queue: QueuedCall[] = [];
  const inFlight = new Set<AbortSignal>();
  let timer: unknown;

  const request: SendCommands = async (commands, signal) => {
    const requestSignal = signal();
    inFlight.add(requestSignal);
    try {
      return await send(commands, () => requestSignal);
    } finally {
      inFlight.delete(requestSignal);
      if (queue.length > 0) sendQueued();
    }
  };

  function isFull(): boolean {
    // Stop counting aborted requests, because some `fetch` implementations ignore the signal and never settle.
    if (inFlight.size >= maxConcurrent)
      for (const signal of inFlight) if (signal.aborted) inFlight.delete(signal);
    return inFlight.size >= maxConcurrent;
  }

  function sendQueued(): void {
    clock.clearTimeout(timer);
    queue = queue.filter(isActive);
    const calls = queue.splice(0, batchSize(queue));
    if (queue.length > 0) timer = backgroundTimer(clock, sendQueued, MAX_WAIT_MS);
    void sendBatch(request, calls);
  }

  return (commands, signal, onResend) => {
    if (queue.length === 0 && !isFull()) return request(commands, signal);
    return new Promise((resolve, reject) => {
      const bytes = new TextEncoder().encode(JSON.stringify(commands)).length;
      queue.push({ commands, bytes, signal, onResend, resolve, reject });
      if (queue.length === 1) timer = backgroundTimer(clock, sendQueued, MAX_WAIT_MS);
    });
  };
}

function isActive({ signal }: QueuedCall): boolean {
  return !signal().aborted;
}

function batchSize(calls: readonly QueuedCall[]): number {
  let bytes = 0;
  for (const [i, call] of calls.entries()) {
    bytes += call.bytes;
    // Don't batch a script that waits for replicas, because it would delay the other calls.
    const fits = i < MAX_BATCH_COMMANDS && bytes <= MAX_BATCH_BYTES && call.commands.length === 1;
    if (!fits) return Math.max(i, 1);
  }
  return calls.length;
}

/**
 * If the server rejects the whole request, its size or a single command may be the cause. The batch is then halved and
 * resent recursively, so a call is rejected only if it fails on its own.
 *
 * Callers are notified of each resend because their commands may already have run, for example if only the reply was
 * too large.
 */
async function sendBatch(request: SendCommands, calls: readonly QueuedCall[]): Promise<void> {
  const [first, second] = calls;
  if (!first) return;
  if (!second) return request(first.commands, first.signal).then(first.resolve, first.reject);
  try {
    const commands = calls.flatMap((call) => call.commands);
    const outcomes = await request(commands, sharedSignal(calls));
    if (!mayBeSingleCommandError(outcomes)) {
      for (const [i, { resolve }] of calls.entries()) resolve([outcomes[i] ?? (outcomes[0] as SendOutcome)]);
      return;
    }
  } catch (error) {
    if (!hasCode(error, "refused")) {
      for (const { reject } of calls) reject(copyError(error));
      return;
    }
  }
  const activeCalls = calls.filter(isActive);
  for (const call of activeCalls) notify(call.onResend, undefined);
  const half = Math.ceil(activeCalls.length / 2);
  await Promise.all([
    sendBatch(request, activeCalls.slice(0, half)),
    sendBatch(request, activeCalls.slice(half)),
  ]);
}

/** Whether a batch got a single error that might not apply to all its commands. */
function mayBeSingleCommandError([first, second]: readonly SendOutcome[]): boolean {
  return first !== undefined && second === undefined && "error" in first && !rejectsAllCommands(first.error);
}

/** Copies an error for one call in a batch, because each call adds its own lock name and stack trace. */
function copyError(error: unknown): unknown {
  return error instanceof HoldfastError ? new HoldfastError(error.code, error.message) : error;
}

function sharedSignal(calls: readonly QueuedCall[]): () => AbortSignal {
  const controller = new AbortController();
  let activeCount = calls.length;
  for (const { signal } of calls) onAbort(signal(), () => --activeCount === 0 && controller.abort());
  return () => controller.signal;
}
