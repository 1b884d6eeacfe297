import type { Fault } from "./event-types.ts";

interface Interval {
  readonly at: number;
  readonly until: number;
}

/** A set of closed time intervals that may overlap. Each query costs O(log n). */
export class Intervals {
  readonly #starts: number[];
  /** The running maximum of the interval ends. */
  readonly #maxEnds: number[] = [];

  constructor(intervals: readonly Interval[]) {
    const sortedIntervals = [...intervals].sort((a, b) => a.at - b.at);
    this.#starts = sortedIntervals.map(({ at }) => at);
    let latestEnd = Number.NEGATIVE_INFINITY;
    for (const { until } of sortedIntervals) {
      latestEnd = Math.max(latestEnd, until);
      this.#maxEnds.push(latestEnd);
    }
  }

  firstTimeBetween(from: number, to: number): number | undefined {
    if (this.latestEndAt(from) >= from) return from;
    const nextStart = this.#starts[this.#countStartedBy(from)];
    return nextStart !== undefined && nextStart <= to ? nextStart : undefined;
  }

  overlap(from: number, to: number): boolean {
    return this.firstTimeBetween(from, to) !== undefined;
  }

  startsBetween(from: number, to: number): boolean {
    const nextStart =
      this.#starts[countWhile(this.#starts.length, (i) => (this.#starts[i] as number) < from)];
    return nextStart !== undefined && nextStart <= to;
  }

  /** The latest end among intervals that started by `timestamp`, or NaN if none did. */
  latestEndAt(timestamp: number): number {
    return this.#maxEnds[this.#countStartedBy(timestamp) - 1] ?? Number.NaN;
  }

  #countStartedBy(timestamp: number): number {
    return countWhile(this.#starts.length, (i) => (this.#starts[i] as number) <= timestamp);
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

interface Caller {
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
    const affectingFaults = faults.filter(
      ({ breaks, client }) => client === undefined || breaks !== "listening",
    );
    this.affectingClient = intervalsByClient(affectingFaults);
    this.#defaultAftermathFaults = intervalsByClient(
      affectingFaults.filter(({ feltMs }) => feltMs === undefined),
    );
    this.#customAftermathFaults = intervalsByClient(
      affectingFaults.flatMap((fault) => {
        const { at, until = at, feltMs } = fault;
        return feltMs === undefined ? [] : [{ ...fault, until: until + feltMs }];
      }),
    );
  }

  /** Whether a client or server fault may have affected this client between `from` and `to`. */
  wasAffected(client: string, from: number, to: number, aftermathMs: number): boolean {
    return (
      this.#defaultAftermathFaults(client).overlap(from - aftermathMs, to) ||
      this.#customAftermathFaults(client).overlap(from, to)
    );
  }

  /** Faults between `from` and `to` affecting the client or a server hosting one of its locks. Costs O(n). */
  during({ client, names }: Caller, from: number, to: number): Fault[] {
    return this.all.filter(
      (fault) =>
        fault.at <= to &&
        (fault.until ?? fault.at) >= from &&
        (fault.client ?? client) === client &&
        (fault.names ?? names).some((name) => names.includes(name)),
    );
  }

  /** The start of the first `lengthMs` period after `from` without client or server faults. */
  faultFreeFrom(client: string, from: number, lengthMs: number): number {
    const faults = this.affectingClient(client);
    let faultFreeAt = from;
    for (;;) {
      const at = faults.firstTimeBetween(faultFreeAt, faultFreeAt + lengthMs);
      if (at === undefined || at === Number.POSITIVE_INFINITY) return faultFreeAt;
      // Intervals include their end, so continue just past it.
      faultFreeAt = faults.latestEndAt(at) + 1e-6;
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
