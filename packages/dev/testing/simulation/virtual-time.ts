import { createTimeline, type Timeline } from "../timeline.ts";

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
const TURNS = 50;

export function createVirtualTime(): VirtualTime {
  const timeline = createTimeline();
  let unsettled = false;

  const time: VirtualTime = {
    get nowMs() {
      return timeline.nowMs;
    },
    get events() {
      return timeline.events;
    },
    at: timeline.at,
    entered() {
      unsettled = true;
    },
    runUntil: (done) =>
      new Promise((resolve, reject) => {
        let over = false;
        const turn = () => {
          if (over) return;
          try {
            over = !goOn(done);
          } catch (error) {
            over = true;
            reject(error);
          }
          if (over) resolve();
          else setImmediate(turn);
        };
        // Wait for promises that were created before the simulated time started.
        for (let i = 0; i < TURNS; i++) setImmediate(turn);
      }),
    advance(ms, done = () => false) {
      const endMs = time.nowMs + ms;
      time.at(endMs, () => {});
      return time.runUntil(() => time.nowMs >= endMs || done());
    },
  };
  return time;

  /** Runs events until promises need to settle. Returns false when finished. */
  function goOn(done: () => boolean): boolean {
    unsettled = false;
    while (!done() && timeline.next()) if (unsettled) return true;
    return false;
  }
}
