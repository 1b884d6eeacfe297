import { onAbort } from "../abort.ts";
import { backgroundTimer, type Clock } from "../clock.ts";
import { HoldfastError, hasCode } from "../errors.ts";
import { notify } from "../events.ts";
import { isWorkerd } from "../request-scope.ts";
import type { SendCommands, SendOutcome } from "./replies.ts";
import { refusesAllCommands } from "./server-error.ts";

/** Each concurrent request needs its own connection, and file descriptors are limited. */
const MAX_OPEN_REQUESTS = 32;
/** Workers queue any requests beyond this limit. */
const MAX_OPEN_IN_A_WORKER = 6;
/** Maximum commands per request. Every caller in a batch waits for its last command, so large batches add latency. */
const MAX_BATCH_COMMANDS = 100;
/** Maximum batch body size: nginx accepts 1 MiB by default, and Upstash 10 MB. A larger command is sent alone. */
const MAX_BATCH_BYTES = 1_000_000;
/** Maximum time a command stays queued, since the server may never respond to earlier requests. */
const MAX_WAIT_MS = 100;

interface Call {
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
  const maxOpen = isWorkerd() ? MAX_OPEN_IN_A_WORKER : MAX_OPEN_REQUESTS;
  let waiting: Call[] = [];
  const open = new Set<AbortSignal>();
  let timer: unknown;

  const request: SendCommands = async (commands, signal) => {
    const own = signal();
    open.add(own);
    try {
      return await send(commands, () => own);
    } finally {
      open.delete(own);
      if (waiting.length > 0) sendWaiting();
    }
  };

  function isFull(): boolean {
    // Stop counting aborted requests, because some `fetch` implementations ignore the signal and never settle.
    if (open.size >= maxOpen) for (const signal of open) if (signal.aborted) open.delete(signal);
    return open.size >= maxOpen;
  }

  function sendWaiting(): void {
    clock.clearTimeout(timer);
    waiting = waiting.filter(isAwaited);
    const calls = waiting.splice(0, batchSize(waiting));
    if (waiting.length > 0) timer = backgroundTimer(clock, sendWaiting, MAX_WAIT_MS);
    void sendBatch(request, calls);
  }

  return (commands, signal, onResend) => {
    if (waiting.length === 0 && !isFull()) return request(commands, signal);
    return new Promise((resolve, reject) => {
      const bytes = new TextEncoder().encode(JSON.stringify(commands)).length;
      waiting.push({ commands, bytes, signal, onResend, resolve, reject });
      if (waiting.length === 1) timer = backgroundTimer(clock, sendWaiting, MAX_WAIT_MS);
    });
  };
}

function isAwaited({ signal }: Call): boolean {
  return !signal().aborted;
}

function batchSize(calls: readonly Call[]): number {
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
async function sendBatch(request: SendCommands, calls: readonly Call[]): Promise<void> {
  const [first, second] = calls;
  if (!first) return;
  if (!second) return request(first.commands, first.signal).then(first.resolve, first.reject);
  try {
    const commands = calls.flatMap((call) => call.commands);
    const outcomes = await request(commands, sharedSignal(calls));
    if (!mayBeCausedByOne(outcomes)) {
      for (const [i, { resolve }] of calls.entries()) resolve([outcomes[i] ?? (outcomes[0] as SendOutcome)]);
      return;
    }
  } catch (error) {
    if (!hasCode(error, "refused")) {
      for (const { reject } of calls) reject(copyError(error));
      return;
    }
  }
  const awaited = calls.filter(isAwaited);
  for (const call of awaited) notify(call.onResend, undefined);
  const half = Math.ceil(awaited.length / 2);
  await Promise.all([sendBatch(request, awaited.slice(0, half)), sendBatch(request, awaited.slice(half))]);
}

/** Whether a batch got a single error that might not apply to all its commands. */
function mayBeCausedByOne([only, another]: readonly SendOutcome[]): boolean {
  return only !== undefined && another === undefined && "error" in only && !refusesAllCommands(only.error);
}

/** Copies an error for one call in a batch, because each call adds its own lock name and stack trace. */
function copyError(error: unknown): unknown {
  return error instanceof HoldfastError ? new HoldfastError(error.code, error.message) : error;
}

function sharedSignal(calls: readonly Call[]): () => AbortSignal {
  const controller = new AbortController();
  let left = calls.length;
  for (const { signal } of calls) onAbort(signal(), () => --left === 0 && controller.abort());
  return () => controller.signal;
}
