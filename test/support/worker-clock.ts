import type { Clock } from "../../packages/sdk/core/index.ts";

interface Timer {
  readonly dueAt: number;
  readonly run: () => void;
}

/** The time of a deployed Cloudflare Worker. Local workerd does not behave like this. */
export interface WorkerTime {
  /** Stands still while code computes, and moves with I/O. In a timer it shows the time for which that was set. */
  readonly clock: Clock;
  /** The platform's `fetch`. The end of a request, whether answered or aborted, brings the clock up to date. */
  readonly fetch: typeof fetch;
  /** Computes for `ms` at once: the time passes for this Worker only, and its clock does not move. */
  compute(ms: number): void;
  /** Computes for `ms` that also pass for the server and other clients. This Worker's timers wait meanwhile. */
  block(ms: number): Promise<void>;
}

/** @param roundTripMs - The delay of each request. */
export function workerTime(send: typeof fetch = fetch, roundTripMs = 20): WorkerTime {
  let computedMs = 0;
  let lastIoAt = Date.now();
  let timers: Timer[] = [];
  let firing: Timer | undefined;
  let isBusy = false;
  let wakeUp: ReturnType<typeof setTimeout> | undefined;
  const trueTime = () => Date.now() + computedMs;
  const now = () => Math.min(lastIoAt, (firing ?? timers[0])?.dueAt ?? lastIoAt);
  const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

  function schedule(): void {
    clearTimeout(wakeUp);
    const [next] = timers;
    if (next && !firing && !isBusy) wakeUp = setTimeout(fire, Math.max(next.dueAt - trueTime(), 0));
  }

  async function fire(): Promise<void> {
    firing = timers.shift();
    lastIoAt = Math.max(trueTime(), firing?.dueAt ?? 0);
    firing?.run();
    // Promises that the callback settles continue at the timer's time, too.
    await pause(0);
    firing = undefined;
    schedule();
  }

  return {
    clock: {
      now,
      wall: now,
      randomBytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
      setTimeout(run, ms) {
        const timer = { dueAt: now() + ms, run };
        timers = [...timers, timer].sort((a, b) => a.dueAt - b.dueAt);
        schedule();
        return timer;
      },
      clearTimeout(timer) {
        timers = timers.filter((other) => other !== timer);
        schedule();
      },
    },
    async fetch(input, init) {
      try {
        await pause(roundTripMs);
        return await send(input, init);
      } finally {
        // An event of its own, never a part of a timer's.
        do await pause(1);
        while (firing || isBusy);
        lastIoAt = trueTime();
      }
    },
    compute(ms) {
      computedMs += ms;
      schedule();
    },
    async block(ms) {
      isBusy = true;
      schedule();
      await pause(ms);
      isBusy = false;
      schedule();
    },
  };
}
