import TinyQueue from "tinyqueue";

/** An event that will happen at a simulated time. */
export interface Planned {
  /** Keeps the event from happening. */
  cancel(): void;
}

/** Events in the order of their times. */
export interface Timeline {
  /** Milliseconds since the start of the simulation; may be fractional. */
  readonly nowMs: number;
  /** How many events have happened. */
  readonly events: number;
  /** Calls `happen` at that time, or at once if it has passed. For the same time, the order of the calls counts. */
  at(atMs: number, happen: () => void): Planned;
  /** How many events are planned. */
  readonly pending: number;
  /** Lets the next event happen, unless it is planned for later than `untilMs`. Returns whether there was one. */
  next(untilMs?: number): boolean;
  /** Lets time pass without events. What is overdue then happens next. */
  skip(ms: number): void;
}

interface Event {
  readonly atMs: number;
  readonly order: number;
  happen: (() => void) | undefined;
}

export function createTimeline(): Timeline {
  const planned = new TinyQueue<Event>([], (a, b) => a.atMs - b.atMs || a.order - b.order);
  let [nowMs, events, order, pending] = [0, 0, 0, 0];
  /** Returns what was planned, once. */
  const take = (event: Event) => {
    const { happen } = event;
    event.happen = undefined;
    if (happen) pending--;
    return happen;
  };
  return {
    get nowMs() {
      return nowMs;
    },
    get events() {
      return events;
    },
    get pending() {
      return pending;
    },
    at(atMs, happen) {
      if (Number.isNaN(atMs)) throw new Error("an event needs a time");
      const event: Event = { atMs: Math.max(atMs, nowMs), order: order++, happen };
      planned.push(event);
      pending++;
      return { cancel: () => void take(event) };
    },
    next(untilMs = Number.POSITIVE_INFINITY) {
      for (let event = planned.peek(); event && event.atMs <= untilMs; event = planned.peek()) {
        planned.pop();
        const happen = take(event);
        if (!happen) continue;
        nowMs = Math.max(nowMs, event.atMs);
        events++;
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
