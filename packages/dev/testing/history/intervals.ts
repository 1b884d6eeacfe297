import type { Fault } from "./events.ts";

interface Interval {
  readonly at: number;
  readonly until: number;
}

/** A set of closed time intervals that may overlap. Each query costs O(log n). */
export class Intervals {
  readonly #from: number[];
  /** The running maximum of the interval ends. */
  readonly #latestEnd: number[] = [];

  constructor(intervals: readonly Interval[]) {
    const sorted = [...intervals].sort((a, b) => a.at - b.at);
    this.#from = sorted.map(({ at }) => at);
    let latest = Number.NEGATIVE_INFINITY;
    for (const { until } of sorted) {
      latest = Math.max(latest, until);
      this.#latestEnd.push(latest);
    }
  }

  firstIn(from: number, to: number): number | undefined {
    if (this.endOf(from) >= from) return from;
    const next = this.#from[this.#begunBy(from)];
    return next !== undefined && next <= to ? next : undefined;
  }

  overlap(from: number, to: number): boolean {
    return this.firstIn(from, to) !== undefined;
  }

  beginIn(from: number, to: number): boolean {
    const next = this.#from[countWhile(this.#from.length, (i) => (this.#from[i] as number) < from)];
    return next !== undefined && next <= to;
  }

  /** The latest end among intervals that started by `moment`, or NaN if none did. */
  endOf(moment: number): number {
    return this.#latestEnd[this.#begunBy(moment) - 1] ?? Number.NaN;
  }

  #begunBy(moment: number): number {
    return countWhile(this.#from.length, (i) => (this.#from[i] as number) <= moment);
  }
}

/** Binary search for the first index where `holds` is false. All true values must come first. */
export function countWhile(length: number, holds: (index: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

interface Caller {
  readonly client: string;
  readonly names: readonly string[];
}

type OfClient = (client: string) => Intervals;

export class FaultIndex {
  /** When the server lost leases or its clock jumped. */
  readonly exclusion: Intervals;
  /** When the server lost queue entries. Includes the `exclusion` faults. */
  readonly order: Intervals;
  /** When a client was dead or frozen. */
  readonly down: OfClient;
  /** When the monotonic clock of a client was stopped. */
  readonly clockStopped: OfClient;
  /** When a client may have missed published messages. */
  readonly deaf: OfClient;
  /** When a fault affected the server or this client. Excludes faults that only made the client miss messages. */
  readonly touching: OfClient;
  /** When a response to the client may have been delayed. */
  readonly late: OfClient;
  readonly all: readonly Fault[];
  /** Faults whose effects linger for the default `aftermathMs`. */
  readonly #feltAsUsual: OfClient;
  readonly #feltForItself: OfClient;

  constructor(faults: readonly Fault[]) {
    this.all = faults;
    this.late = byClient(
      faults.flatMap((fault) => {
        const { at, until = at, delaysMs, breaks } = fault;
        if (delaysMs !== undefined) return [{ ...fault, until: until + delaysMs }];
        return breaks === "client" ? [fault] : [];
      }),
    );
    this.exclusion = intervals(faults.filter(({ breaks }) => breaks === "exclusion"));
    this.order = intervals(faults.filter(({ breaks }) => breaks === "exclusion" || breaks === "order"));
    const ofClients = faults.filter(({ client }) => client !== undefined);
    this.down = byClient(ofClients.filter(({ breaks }) => breaks === "client"));
    this.clockStopped = byClient(ofClients.filter(({ clockStopped }) => clockStopped));
    this.deaf = byClient(ofClients.filter(({ breaks }) => breaks === "listening"));
    const touching = faults.filter(({ breaks, client }) => client === undefined || breaks !== "listening");
    this.touching = byClient(touching);
    this.#feltAsUsual = byClient(touching.filter(({ feltMs }) => feltMs === undefined));
    this.#feltForItself = byClient(
      touching.flatMap((fault) => {
        const { at, until = at, feltMs } = fault;
        return feltMs === undefined ? [] : [{ ...fault, until: until + feltMs }];
      }),
    );
  }

  /** Whether a client or server fault may have affected this client between `from` and `to`. */
  felt(client: string, from: number, to: number, aftermathMs: number): boolean {
    return (
      this.#feltAsUsual(client).overlap(from - aftermathMs, to) ||
      this.#feltForItself(client).overlap(from, to)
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
  calmFrom(client: string, from: number, lengthMs: number): number {
    const faults = this.touching(client);
    let calm = from;
    for (;;) {
      const at = faults.firstIn(calm, calm + lengthMs);
      if (at === undefined || at === Number.POSITIVE_INFINITY) return calm;
      // Intervals include their end, so continue just past it.
      calm = faults.endOf(at) + 1e-6;
    }
  }
}

function intervals(faults: readonly Fault[]): Intervals {
  return new Intervals(faults.map(({ at, until = at }) => ({ at, until })));
}

function byClient(faults: readonly Fault[]): OfClient {
  const found = new Map<string, Intervals>();
  return (client) => {
    const known = found.get(client);
    if (known) return known;
    const own = intervals(faults.filter((fault) => fault.client === undefined || fault.client === client));
    found.set(client, own);
    return own;
  };
}
