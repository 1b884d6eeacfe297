import TinyQueue from "tinyqueue";

/** An event scheduled at a simulated time. */
export interface Planned {
  /** Cancels the event. */
  cancel(): void;
}

/** A time-ordered event queue. */
export interface Timeline {
  /** Milliseconds since the start of the simulation; may be fractional. */
  readonly nowMs: number;
  /** The number of events fired. */
  readonly events: number;
  /** Schedules `happen` for `atMs`, or for now if that's in the past. Ties fire in scheduling order. */
  at(atMs: number, happen: () => void): Planned;
  readonly pending: number;
  /** Fires the next event unless it's scheduled after `untilMs`. Returns whether one fired. */
  next(untilMs?: number): boolean;
  /** Advances time without firing events. Overdue events fire next. */
  skip(ms: number): void;
}

interface ScheduledEvent {
  readonly atMs: number;
  readonly order: number;
  happen: (() => void) | undefined;
}

export function createTimeline(): Timeline {
  const queue = new TinyQueue<ScheduledEvent>([], (a, b) => a.atMs - b.atMs || a.order - b.order);
  let [nowMs, firedCount, nextOrder, pendingCount] = [0, 0, 0, 0];
  const takeCallback = (event: ScheduledEvent) => {
    const { happen } = event;
    event.happen = undefined;
    if (happen) pendingCount--;
    return happen;
  };
  return {
    get nowMs() {
      return nowMs;
    },
    get events() {
      return firedCount;
    },
    get pending() {
      return pendingCount;
    },
    at(atMs, happen) {
      if (Number.isNaN(atMs)) throw new Error("an event's time must not be NaN");
      const event: ScheduledEvent = { atMs: Math.max(atMs, nowMs), order: nextOrder++, happen };
      queue.push(event);
      pendingCount++;
      return { cancel: () => void takeCallback(event) };
    },
    next(untilMs = Number.POSITIVE_INFINITY) {
      for (let event = queue.peek(); event && event.atMs <= untilMs; event = queue.peek()) {
        queue.pop();
        const happen = takeCallback(event);
        if (!happen) continue;
        nowMs = Math.max(nowMs, event.atMs);
        firedCount++;
        happen();
        return true;
      }
      return false;
    },
    skip(ms) {
      nowMs += ms;
    },
  };
}
