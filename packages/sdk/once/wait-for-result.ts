import { type Clock, elapsedMs, instant, raceTimeout, randomFraction, sleep } from "../core/clock.ts";
import { LockTimeoutError } from "../core/index.ts";
import { WakeUpStream } from "../core/queue/wake-up-stream.ts";
import { randomToken } from "../core/random-token.ts";
import { perRequest } from "../core/request-scope.ts";
import type { Subscribe } from "../core/store/store.ts";
import { onceChannel } from "../runs/commands/redis-key-names.ts";
import type { OncePlan } from "./options.ts";
import type { Busy } from "./start-result-types.ts";

// Calls waiting on a key don't queue for its lock, because they all want the result at the same time. They subscribe to
// the key's channel, which announces the end of each attempt. They also poll, because a crash isn't announced.

export interface ResultWaiter {
  /**
   * Resolves when it's worth trying again.
   *
   * @throws LockTimeoutError if time or requests run out; the signal's reason if aborted.
   */
  pause(busyResult: Busy): Promise<void>;
  isOver(): boolean;
  close(): void;
}

/** How long to wait for the event stream to open. After that, the call polls until the stream is open. */
const STREAM_OPEN_WAIT_MS = 500;
/**
 * Poll delays when no notification is expected. `maxMs` is below the shortest time that a record is kept (1 second), so
 * a result doesn't expire between polls.
 */
const POLLING_BACKOFF = { firstMs: 50, factor: 1.5, maxMs: 800 };
/** Poll delays while listening for notifications. Polling continues because a notification can be lost. */
const LISTENING_BACKOFF = { firstMs: 1000, factor: 2, maxMs: 5000 };

/** `requestsPerTry` is the number of requests that each try counts toward `maxRequests`. */
export function createWaiterFactory(
  clock: Clock,
  subscribe: Subscribe | undefined,
  requestsPerTry: number,
): (oncePlan: OncePlan) => ResultWaiter {
  const getStreams = perRequest(() => createKeyEventStreams(clock, subscribe));
  return (oncePlan) =>
    createResultWaiter(
      clock,
      getStreams(),
      oncePlan,
      // Leave one request for opening the event stream.
      Math.floor((oncePlan.budget.waiting - 1) / requestsPerTry),
    );
}

function createResultWaiter(
  clock: Clock,
  eventStreams: KeyEventStreams,
  oncePlan: OncePlan,
  maxTries: number,
): ResultWaiter {
  const { lockName, waitMs, signal } = oncePlan;
  const startInstant = instant(clock);
  const remainingWaitMs = () => waitMs - elapsedMs(clock, startInstant);
  let triesLeft = maxTries;
  const isOver = () => remainingWaitMs() <= 0 || triesLeft <= 0;
  let listener: KeyListener | undefined;
  /** Whether the stream was already open before the latest try. If so, no notification since that try can be missed. */
  let wasListening = false;
  let streamOpenWaitMs = STREAM_OPEN_WAIT_MS;
  let pollCount = 0;
  let notificationCount = 0;

  function backoffMs({ firstMs, factor, maxMs }: typeof POLLING_BACKOFF, attemptIndex: number): number {
    return Math.min(firstMs * factor ** attemptIndex, maxMs) * (0.75 + randomFraction(clock) / 4);
  }

  function nextPollDelayMs({ isRunning, freeInMs }: Busy): number {
    const intervalMs = backoffMs(
      wasListening && isRunning ? LISTENING_BACKOFF : POLLING_BACKOFF,
      pollCount++,
    );
    // Spread a limited number of tries over the whole wait.
    return Math.max(
      Math.min(intervalMs, Math.max(freeInMs + 1, POLLING_BACKOFF.firstMs)),
      remainingWaitMs() / triesLeft,
    );
  }

  /**
   * Each failed attempt notifies all waiters, but only one of them runs next. If the attempts kept failing, each waiter
   * would send one request for every other waiter. To limit that, notifications after the first are throttled to the
   * polling rate.
   */
  async function awaitNotification(inbox: KeyListener["inbox"], timeoutMs: number): Promise<void> {
    const throttleMs =
      notificationCount === 0 ? 0 : Math.min(backoffMs(POLLING_BACKOFF, notificationCount - 1), timeoutMs);
    if (throttleMs > 0) await sleep(clock, throttleMs, signal);
    if (!(await inbox.next(timeoutMs - throttleMs, signal))) return;
    while (await inbox.next(0, signal)) {
      // The next try covers these notifications too.
    }
    notificationCount++;
    pollCount = 0;
  }

  return {
    isOver,
    close: () => listener?.close(),
    async pause(busyResult) {
      if (isOver())
        throw new LockTimeoutError(
          lockName,
          {
            waitedMs: elapsedMs(clock, startInstant),
            heldForMs: busyResult.heldForMs,
            freeInMs: busyResult.freeInMs,
            position: 0,
          },
          "Another call with this key is still running: try again later, or increase waitMs.",
        );
      listener ??= eventStreams.listen(lockName);
      const { wakeUps, inbox } = listener;
      if (!wakeUps.open && wakeUps.supported) {
        wasListening = false;
        await raceTimeout(clock, Math.min(streamOpenWaitMs, remainingWaitMs()), wakeUps.ready(), signal);
        streamOpenWaitMs = 0;
      }
      // If the stream opened after the latest try, the attempt may have ended in between without a notification.
      const mayHaveMissedNotification = wakeUps.open && !wasListening;
      if (!mayHaveMissedNotification)
        await awaitNotification(inbox, Math.min(nextPollDelayMs(busyResult), remainingWaitMs()));
      signal?.throwIfAborted();
      wasListening = wakeUps.open;
      triesLeft--;
    },
  };
}

interface KeyListener {
  readonly wakeUps: WakeUpStream;
  readonly inbox: ReturnType<WakeUpStream["listen"]>;
  close(): void;
}

interface KeyEventStreams {
  listen(lockName: string): KeyListener;
}

/** A client's calls share one event stream per key. */
function createKeyEventStreams(clock: Clock, subscribe: Subscribe | undefined): KeyEventStreams {
  const streamsByLockName = new Map<string, { readonly wakeUps: WakeUpStream; listeners: number }>();
  return {
    listen(lockName) {
      const stream = streamsByLockName.get(lockName) ?? {
        wakeUps: new WakeUpStream(clock, subscribe, onceChannel(lockName)),
        listeners: 0,
      };
      streamsByLockName.set(lockName, stream);
      stream.listeners++;
      const inbox = stream.wakeUps.listen(randomToken(clock));
      const close = () => {
        inbox.close();
        if (--stream.listeners === 0) streamsByLockName.delete(lockName);
      };
      return { wakeUps: stream.wakeUps, inbox, close };
    },
  };
}
