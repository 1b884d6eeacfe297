import type { Fault } from "./event-types.ts";

interface Interval {
  readonly at: number;
  readonly until: number;
}

/** A set of closed time intervals that may overlap. Each query costs O(log n). */
export class Intervals {
  readonly #startTimes: number[];
  /** The running maximum of the interval ends. */
  readonly #runningMaxEndTimes: number[] = [];

  constructor(intervals: readonly Interval[]) {
    const sortedIntervals = intervals.toSorted((a, b) => a.at - b.at);
    this.#startTimes = sortedIntervals.map(({ at }) => at);
    let latestEndTime = Number.NEGATIVE_INFINITY;
    for (const { until } of sortedIntervals) {
      latestEndTime = Math.max(latestEndTime, until);
      this.#runningMaxEndTimes.push(latestEndTime);
    }
  }

  firstTimeBetween(windowStart: number, windowEnd: number): number | undefined {
    if (this.latestEndAt(windowStart) >= windowStart) return windowStart;
    const nextStartTime = this.#startTimes[this.#countStartedBy(windowStart)];
    return nextStartTime !== undefined && nextStartTime <= windowEnd ? nextStartTime : undefined;
  }

  overlap(windowStart: number, windowEnd: number): boolean {
    return this.firstTimeBetween(windowStart, windowEnd) !== undefined;
  }

  startsBetween(windowStart: number, windowEnd: number): boolean {
    const nextStartTime =
      this.#startTimes[
        countWhile(this.#startTimes.length, (i) => (this.#startTimes[i] as number) < windowStart)
      ];
    return nextStartTime !== undefined && nextStartTime <= windowEnd;
  }

  /** The latest end among intervals that started by `timestamp`, or NaN if none did. */
  latestEndAt(timestamp: number): number {
    return this.#runningMaxEndTimes[this.#countStartedBy(timestamp) - 1] ?? Number.NaN;
  }

  #countStartedBy(timestamp: number): number {
    return countWhile(this.#startTimes.length, (i) => (this.#startTimes[i] as number) <= timestamp);
  }
}

/** Binary search for the first index where `predicate` is false. All true values must come first. */
export function countWhile(length: number, predicate: (index: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (predicate(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

interface ClientAndLocks {
  readonly client: string;
  readonly names: readonly string[];
}

type IntervalsByClient = (client: string) => Intervals;

export class FaultIndex {
  /** When the server lost leases or its clock jumped. */
  readonly exclusion: Intervals;
  /** When the server lost queue entries. Includes the `exclusion` faults. */
  readonly order: Intervals;
  /** When a client was dead or frozen. */
  readonly downtime: IntervalsByClient;
  /** When the monotonic clock of a client was stopped. */
  readonly clockStopped: IntervalsByClient;
  /** When a client may have missed published messages. */
  readonly missingMessages: IntervalsByClient;
  /** When a fault affected the server or this client. Excludes faults that only made the client miss messages. */
  readonly affectingClient: IntervalsByClient;
  /** When a response to the client may have been delayed. */
  readonly delayedResponses: IntervalsByClient;
  readonly all: readonly Fault[];
  /** Faults whose effects linger for the default `aftermathMs`. */
  readonly #defaultAftermathFaults: IntervalsByClient;
  readonly #customAftermathFaults: IntervalsByClient;

  constructor(faults: readonly Fault[]) {
    this.all = faults;
    this.delayedResponses = intervalsByClient(
      faults.flatMap((fault) => {
        const { at, until = at, delaysMs, breaks } = fault;
        if (delaysMs !== undefined) return [{ ...fault, until: until + delaysMs }];
        return breaks === "client" ? [fault] : [];
      }),
    );
    this.exclusion = toIntervals(faults.filter(({ breaks }) => breaks === "exclusion"));
    this.order = toIntervals(faults.filter(({ breaks }) => breaks === "exclusion" || breaks === "order"));
    const clientFaults = faults.filter(({ client }) => client !== undefined);
    this.downtime = intervalsByClient(clientFaults.filter(({ breaks }) => breaks === "client"));
    this.clockStopped = intervalsByClient(clientFaults.filter(({ clockStopped }) => clockStopped));
    this.missingMessages = intervalsByClient(clientFaults.filter(({ breaks }) => breaks === "listening"));
    const disruptiveFaults = faults.filter(
      ({ breaks, client }) => client === undefined || breaks !== "listening",
    );
    this.affectingClient = intervalsByClient(disruptiveFaults);
    this.#defaultAftermathFaults = intervalsByClient(
      disruptiveFaults.filter(({ feltMs }) => feltMs === undefined),
    );
    this.#customAftermathFaults = intervalsByClient(
      disruptiveFaults.flatMap((fault) => {
        const { at, until = at, feltMs } = fault;
        return feltMs === undefined ? [] : [{ ...fault, until: until + feltMs }];
      }),
    );
  }

  /** Whether a client or server fault may have affected this client between `windowStart` and `windowEnd`. */
  wasAffected(client: string, windowStart: number, windowEnd: number, aftermathMs: number): boolean {
    return (
      this.#defaultAftermathFaults(client).overlap(windowStart - aftermathMs, windowEnd) ||
      this.#customAftermathFaults(client).overlap(windowStart, windowEnd)
    );
  }

  /**
   * Faults between `windowStart` and `windowEnd` affecting the client or a server hosting one of its locks. Costs O(n).
   */
  during({ client, names }: ClientAndLocks, windowStart: number, windowEnd: number): Fault[] {
    return this.all.filter(
      (fault) =>
        fault.at <= windowEnd &&
        (fault.until ?? fault.at) >= windowStart &&
        (fault.client ?? client) === client &&
        (fault.names ?? names).some((name) => names.includes(name)),
    );
  }

  /** The start of the first `durationMs` period after `windowStart` without client or server faults. */
  faultFreeFrom(client: string, windowStart: number, durationMs: number): number {
    const faults = this.affectingClient(client);
    let faultFreeAt = windowStart;
    for (;;) {
      const nextFaultAt = faults.firstTimeBetween(faultFreeAt, faultFreeAt + durationMs);
      if (nextFaultAt === undefined || nextFaultAt === Number.POSITIVE_INFINITY) return faultFreeAt;
      // Intervals include their end, so continue just past it.
      faultFreeAt = faults.latestEndAt(nextFaultAt) + 1e-6;
    }
  }
}

function toIntervals(faults: readonly Fault[]): Intervals {
  return new Intervals(faults.map(({ at, until = at }) => ({ at, until })));
}

function intervalsByClient(faults: readonly Fault[]): IntervalsByClient {
  const cache = new Map<string, Intervals>();
  return (client) => {
    const cachedIntervals = cache.get(client);
    if (cachedIntervals) return cachedIntervals;
    const clientIntervals = toIntervals(
      faults.filter((fault) => fault.client === undefined || fault.client === client),
    );
    cache.set(client, clientIntervals);
    return clientIntervals;
  };
}
