import { atMost, type Clock, elapsedMs, instant, randomFraction, sleep } from "../core/clock.ts";
import { randomToken } from "../core/commands/target.ts";
import { LockTimeoutError } from "../core/index.ts";
import { WakeUps } from "../core/queue/wake-ups.ts";
import { perRequest } from "../core/request-scope.ts";
import type { Subscribe } from "../core/store/store.ts";
import { onceChannel } from "../runs/commands/keys.ts";
import type { OncePlan } from "./options.ts";
import type { Busy } from "./requests.ts";

// Calls that wait for a key do not queue for its lock: they want its result, and all at once. They listen on the key's
// channel, on which the end of each attempt is announced. They also poll, since a crash announces nothing.

/** The pauses of one call between its tries. */
export interface Wait {
  /**
   * Resolves when it is worth trying again.
   *
   * @throws LockTimeoutError if no time or no request is left; the reason of the call's signal.
   */
  pause(busy: Busy): Promise<void>;
  isOver(): boolean;
  close(): void;
}

/** How long to wait for the event stream to open. After that, the call polls meanwhile. */
const STREAM_GRACE_MS = 500;
/** The longest pause stays below the shortest time for which a result is kept. */
const POLLING = { firstMs: 50, factor: 1.5, maxMs: 800 };
/** In case a notification is lost, or the attempt belongs to a legacy build, which sends none. */
const LISTENING = { firstMs: 1000, factor: 2, maxMs: 5000 };

/** Returns a function that creates the wait of a call. `requestsPerTry`: what one try takes of `maxRequests`. */
export function createWaits(
  clock: Clock,
  subscribe: Subscribe | undefined,
  requestsPerTry: number,
): (plan: OncePlan) => Wait {
  const streams = perRequest(() => createStreams(clock, subscribe));
  return (plan) => createWait(clock, streams(), plan, Math.floor((plan.budget.waiting - 1) / requestsPerTry));
}

function createWait(clock: Clock, streams: Streams, plan: OncePlan, maxTries: number): Wait {
  const { lockName, waitMs, signal } = plan;
  const started = instant(clock);
  const leftMs = () => waitMs - elapsedMs(clock, started);
  let triesLeft = maxTries;
  const isOver = () => leftMs() <= 0 || triesLeft <= 0;
  let listener: Listener | undefined;
  /** Whether the stream was open before the latest try, so that no notification since then can be missed. */
  let wasListening = false;
  let graceMs = STREAM_GRACE_MS;
  let polls = 0;
  let notifications = 0;

  function growingMs({ firstMs, factor, maxMs }: typeof POLLING, step: number): number {
    return Math.min(firstMs * factor ** step, maxMs) * (0.75 + randomFraction(clock) / 4);
  }

  function pauseMs({ isRunning, freeInMs }: Busy): number {
    const pacedMs = growingMs(wasListening && isRunning ? LISTENING : POLLING, polls++);
    // A limited number of tries is spread over the whole wait.
    return Math.max(Math.min(pacedMs, Math.max(freeInMs + 1, POLLING.firstMs)), leftMs() / triesLeft);
  }

  /**
   * Waits for at most `ms`. Each failed attempt notifies all calls, and one of them runs next. So further notifications
   * are followed no faster than polls: a call would otherwise send a request for each other call.
   */
  async function awaitNotification(inbox: Listener["inbox"], ms: number): Promise<void> {
    const quietMs = notifications === 0 ? 0 : Math.min(growingMs(POLLING, notifications - 1), ms);
    if (quietMs > 0) await sleep(clock, quietMs, signal);
    if (!(await inbox.next(ms - quietMs, signal))) return;
    while (await inbox.next(0, signal)) {
      // The next try answers these, too.
    }
    notifications++;
    polls = 0;
  }

  return {
    isOver,
    close: () => listener?.close(),
    async pause(busy) {
      if (isOver())
        throw new LockTimeoutError(
          lockName,
          {
            waitedMs: elapsedMs(clock, started),
            heldForMs: busy.heldForMs,
            freeInMs: busy.freeInMs,
            position: 0,
          },
          "Another call with this key is still running: try again later, or increase waitMs.",
        );
      listener ??= streams.listen(lockName);
      const { wakeUps, inbox } = listener;
      if (!wakeUps.open && wakeUps.supported) {
        wasListening = false;
        await atMost(clock, Math.min(graceMs, leftMs()), wakeUps.ready(), signal);
        graceMs = 0;
      }
      // The attempt may have ended just before the stream was open.
      const mayHaveMissed = wakeUps.open && !wasListening;
      if (!mayHaveMissed) await awaitNotification(inbox, Math.min(pauseMs(busy), leftMs()));
      signal?.throwIfAborted();
      wasListening = wakeUps.open;
      triesLeft--;
    },
  };
}

interface Listener {
  readonly wakeUps: WakeUps;
  readonly inbox: ReturnType<WakeUps["listen"]>;
  close(): void;
}

interface Streams {
  listen(lockName: string): Listener;
}

/** The calls of one client that wait for the same key share an event stream. */
function createStreams(clock: Clock, subscribe: Subscribe | undefined): Streams {
  const byName = new Map<string, { readonly wakeUps: WakeUps; listeners: number }>();
  return {
    listen(lockName) {
      const stream = byName.get(lockName) ?? {
        wakeUps: new WakeUps(clock, subscribe, onceChannel(lockName)),
        listeners: 0,
      };
      byName.set(lockName, stream);
      stream.listeners++;
      const inbox = stream.wakeUps.listen(randomToken(clock));
      const close = () => {
        inbox.close();
        if (--stream.listeners === 0) byName.delete(lockName);
      };
      return { wakeUps: stream.wakeUps, inbox, close };
    },
  };
}
