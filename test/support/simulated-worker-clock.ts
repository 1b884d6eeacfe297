import type { Clock } from "../../packages/sdk/core/index.ts";

interface Timer {
  readonly dueAt: number;
  readonly run: () => void;
}

/** Simulates time in a deployed Cloudflare Worker. Local workerd behaves differently. */
export interface SimulatedWorkerTime {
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
export function simulateWorkerTime(baseFetch: typeof fetch = fetch, roundTripMs = 20): SimulatedWorkerTime {
  let totalComputeMs = 0;
  let lastIoAt = Date.now();
  let timers: Timer[] = [];
  let activeTimer: Timer | undefined;
  let isBusy = false;
  let wakeTimer: ReturnType<typeof setTimeout> | undefined;
  const trueNowMs = () => Date.now() + totalComputeMs;
  const now = () => Math.min(lastIoAt, (activeTimer ?? timers[0])?.dueAt ?? lastIoAt);
  const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

  function scheduleNextTimer(): void {
    clearTimeout(wakeTimer);
    const [nextTimer] = timers;
    if (nextTimer && !activeTimer && !isBusy)
      wakeTimer = setTimeout(fireNextTimer, Math.max(nextTimer.dueAt - trueNowMs(), 0));
  }

  async function fireNextTimer(): Promise<void> {
    activeTimer = timers.shift();
    lastIoAt = Math.max(trueNowMs(), activeTimer?.dueAt ?? 0);
    activeTimer?.run();
    // Continuations of promises that the callback settles also see the timer's scheduled time.
    await pause(0);
    activeTimer = undefined;
    scheduleNextTimer();
  }

  return {
    clock: {
      now,
      wall: now,
      randomBytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
      setTimeout(run, ms) {
        const timer = { dueAt: now() + ms, run };
        timers = [...timers, timer].sort((a, b) => a.dueAt - b.dueAt);
        scheduleNextTimer();
        return timer;
      },
      clearTimeout(timer) {
        timers = timers.filter((otherTimer) => otherTimer !== timer);
        scheduleNextTimer();
      },
    },
    async fetch(input, init) {
      try {
        await pause(roundTripMs);
        return await baseFetch(input, init);
      } finally {
        // Complete as a separate event, never during a timer callback.
        do await pause(1);
        while (activeTimer || isBusy);
        lastIoAt = trueNowMs();
      }
    },
    compute(ms) {
      totalComputeMs += ms;
      scheduleNextTimer();
    },
    async block(ms) {
      isBusy = true;
      scheduleNextTimer();
      await pause(ms);
      isBusy = false;
      scheduleNextTimer();
    },
  };
}
