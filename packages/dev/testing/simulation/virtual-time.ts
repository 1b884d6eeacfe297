import { createTimeline, type Timeline } from "../timed-event-queue.ts";

/** The simulation's clock and event queue. Everything that happens is an event in this queue. */
export interface VirtualTime extends Pick<Timeline, "nowMs" | "events" | "at"> {
  /** Marks the current event as running code under test, whose promises must settle before the next event. */
  entered(): void;
  /** Runs events until `done` returns true or the queue is empty. Promises settle after each event. */
  runUntil(done: () => boolean): Promise<void>;
  /** Runs events for the next `ms` milliseconds, or until `done` returns true. */
  advance(ms: number, done?: () => boolean): Promise<void>;
}

/**
 * How many `setImmediate` callbacks run per event loop iteration. Node drains microtasks between the callbacks, so
 * promises settle after each one. This avoids a full loop iteration per simulated event, which would take longer than
 * the event itself.
 */
const IMMEDIATES_PER_LOOP = 50;

export function createVirtualTime(): VirtualTime {
  const timeline = createTimeline();
  let hasPendingPromises = false;

  const time: VirtualTime = {
    get nowMs() {
      return timeline.nowMs;
    },
    get events() {
      return timeline.events;
    },
    at: timeline.at,
    entered() {
      hasPendingPromises = true;
    },
    runUntil: (done) =>
      new Promise((resolve, reject) => {
        let isFinished = false;
        const runEventBatch = () => {
          if (isFinished) return;
          try {
            isFinished = !runEvents(done);
          } catch (error) {
            isFinished = true;
            reject(error);
          }
          if (isFinished) resolve();
          else setImmediate(runEventBatch);
        };
        // Wait for promises that were created before the simulated time started.
        for (let i = 0; i < IMMEDIATES_PER_LOOP; i++) setImmediate(runEventBatch);
      }),
    advance(ms, done = () => false) {
      const endTimeMs = time.nowMs + ms;
      time.at(endTimeMs, () => {});
      return time.runUntil(() => time.nowMs >= endTimeMs || done());
    },
  };
  return time;

  /** Runs events until promises need to settle. Returns false when finished. */
  function runEvents(isDone: () => boolean): boolean {
    hasPendingPromises = false;
    while (!isDone() && timeline.next()) if (hasPendingPromises) return true;
    return false;
  }
}
