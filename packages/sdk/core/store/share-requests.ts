import { onAbort } from "../abort.ts";
import { backgroundTimer, type Clock } from "../clock.ts";
import { HoldfastError, hasCode } from "../errors.ts";
import { notify } from "../events.ts";
import { isWorkerd } from "../request-scope.ts";
import type { SendCommands, SendOutcome } from "./replies.ts";
import { refusesAllCommands } from "./server-error.ts";

/** The most requests of a store at a time. Each has its own connection, and a process has few file descriptors. */
const MAX_OPEN_REQUESTS = 32;
/** In a Worker, further requests would wait for one of these to be answered. */
const MAX_OPEN_IN_A_WORKER = 6;
/** The most commands in one request, which is answered after the last of them. */
const MAX_SHARED_COMMANDS = 100;
/** The largest body that calls share: nginx accepts 1 MiB by default, Upstash 10 MB. A larger command goes alone. */
const MAX_SHARED_BYTES = 1_000_000;
/** Commands wait no longer than this for an answer to others, since the server may never send it. */
const MAX_WAIT_MS = 100;

/** A call that waits for a request. */
interface Call {
  readonly commands: readonly (readonly string[])[];
  readonly bytes: number;
  readonly signal: () => AbortSignal;
  readonly onResend: (() => void) | undefined;
  resolve(outcomes: readonly SendOutcome[]): void;
  reject(error: unknown): void;
}

/**
 * Limits the requests at a time. While that many are open, further commands wait for the next answer and then share a
 * request, in the order of their calls. A call that would succeed alone also succeeds beside others.
 */
export function shareRequests(clock: Clock, send: SendCommands): SendCommands {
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
    // Some versions of `fetch` ignore their signal, and never settle.
    if (open.size >= maxOpen) for (const signal of open) if (signal.aborted) open.delete(signal);
    return open.size >= maxOpen;
  }

  function sendWaiting(): void {
    clock.clearTimeout(timer);
    waiting = waiting.filter(isAwaited);
    const calls = waiting.splice(0, countSharing(waiting));
    if (waiting.length > 0) timer = backgroundTimer(clock, sendWaiting, MAX_WAIT_MS);
    void sendTogether(request, calls);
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

/** How many of the first calls fit into one request; at least one. */
function countSharing(calls: readonly Call[]): number {
  let bytes = 0;
  for (const [i, call] of calls.entries()) {
    bytes += call.bytes;
    // A script and the wait for its replicas have a request of their own, since that wait would delay others.
    const fits = i < MAX_SHARED_COMMANDS && bytes <= MAX_SHARED_BYTES && call.commands.length === 1;
    if (!fits) return Math.max(i, 1);
  }
  return calls.length;
}

/**
 * Sends calls in one request, and settles them. If the request is refused as a whole, its size or one of its commands
 * may be the cause. Each half is then sent again, until only the calls that are refused alone have failed. The
 * commands may have run, as when only the reply was too large, so their callers are notified of the repetition.
 */
async function sendTogether(request: SendCommands, calls: readonly Call[]): Promise<void> {
  const [first, second] = calls;
  if (!first) return;
  if (!second) return request(first.commands, first.signal).then(first.resolve, first.reject);
  try {
    const commands = calls.flatMap((call) => call.commands);
    const outcomes = await request(commands, sharedSignal(calls));
    if (!mayConcernOne(outcomes)) {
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
  await Promise.all([
    sendTogether(request, awaited.slice(0, half)),
    sendTogether(request, awaited.slice(half)),
  ]);
}

/** Whether a request of several commands got a single error, which some of them alone might not get. */
function mayConcernOne([only, another]: readonly SendOutcome[]): boolean {
  return only !== undefined && another === undefined && "error" in only && !refusesAllCommands(only.error);
}

/** Each call adds its own lock and stack to its error. */
function copyError(error: unknown): unknown {
  return error instanceof HoldfastError ? new HoldfastError(error.code, error.message) : error;
}

/** A signal that aborts when no call waits for the request any more. */
function sharedSignal(calls: readonly Call[]): () => AbortSignal {
  const controller = new AbortController();
  let left = calls.length;
  for (const { signal } of calls) onAbort(signal(), () => --left === 0 && controller.abort());
  return () => controller.signal;
}
