import type { Clock } from "../../packages/sdk/core/index.ts";

interface Timer {
  readonly dueAt: number;
  readonly run: () => void;
}

/** Simulates time in a deployed Cloudflare Worker. Local workerd behaves differently. */
export interface WorkerTime {
  /** Frozen during computation and advanced by I/O. Inside a timer, it shows the timer's scheduled time. */
  readonly clock: Clock;
  /** The platform's `fetch`. The clock catches up when a request completes or is aborted. */
  readonly fetch: typeof fetch;
  /** Instantly simulates `ms` of computation. Time passes only for this Worker, and its clock doesn't move. */
  compute(ms: number): void;
  /** Simulates `ms` of computation that also elapses for the server and other clients. This Worker's timers wait. */
  block(ms: number): Promise<void>;
}

/** @param roundTripMs - The delay of each request. */
export function workerTime(send: typeof fetch = fetch, roundTripMs = 20): WorkerTime {
  let computedMs = 0;
  let lastIoAt = Date.now();
  let timers: Timer[] = [];
  let activeTimer: Timer | undefined;
  let isBusy = false;
  let wakeTimer: ReturnType<typeof setTimeout> | undefined;
  const trueTime = () => Date.now() + computedMs;
  const now = () => Math.min(lastIoAt, (activeTimer ?? timers[0])?.dueAt ?? lastIoAt);
  const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

  function schedule(): void {
    clearTimeout(wakeTimer);
    const [next] = timers;
    if (next && !activeTimer && !isBusy) wakeTimer = setTimeout(fire, Math.max(next.dueAt - trueTime(), 0));
  }

  async function fire(): Promise<void> {
    activeTimer = timers.shift();
    lastIoAt = Math.max(trueTime(), activeTimer?.dueAt ?? 0);
    activeTimer?.run();
    // Continuations of promises that the callback settles also see the timer's scheduled time.
    await pause(0);
    activeTimer = undefined;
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
        // Complete as a separate event, never during a timer callback.
        do await pause(1);
        while (activeTimer || isBusy);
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
