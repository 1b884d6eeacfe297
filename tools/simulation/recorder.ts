import type {
  HistoryEvent,
  Invoked,
  Operation,
  Violation,
} from "../../packages/dev/testing/history/index.ts";
import type { Machine } from "../../packages/dev/testing/simulation/index.ts";
import type { Held } from "./primitives.ts";

export type Recorder = ReturnType<typeof createRecorder>;
export type ClientRecorder = ReturnType<Recorder["client"]>;

type WithoutTime<Event> = Event extends HistoryEvent ? Omit<Event, "at"> : never;

/**
 * Records what clients do and observe, timestamped with the true time.
 *
 * @param hear - Called with each event.
 */
export function createRecorder(nowMs: () => number, hear?: (event: HistoryEvent) => void) {
  const history: HistoryEvent[] = [];
  const asked = new Map<Operation, readonly string[]>();
  const write = (event: HistoryEvent) => {
    history.push(event);
    hear?.(event);
  };
  const violations: Violation[] = [];
  /** Records a violation that the history doesn't show. */
  const report = (promise: string, text: string, ops: readonly Operation[] = []) =>
    void violations.push({ promise, at: nowMs(), ops, text });
  let granted = 0;
  let operations = 0;

  function client(name: string, machine: Machine) {
    const leases = new Map<string, { op: Operation; lease: Held }>();
    /** Each operation's lease expiration, as last known to its holder. */
    const known = new Map<Operation, number>();
    const keyOf = (lockName: string, fence: number) => `${lockName} ${fence}`;
    /** The expiration according to the lease, corrected for clock lag, which a lease can't detect. */
    const untilOf = (lease: Held) => nowMs() + (lease.remainingMs() - machine.lagMs) / machine.rate;
    const describeLag = () => machine.lagMs > 0 && { clockLagMs: machine.lagMs / machine.rate };
    const handed = new Set<Operation>();

    /** Fencing tokens in request order. Empty if the lock has none. */
    const fencesOf = (op: Operation, lease: Held) => {
      const wanted = asked.get(op) ?? [];
      // Call `toJSON()` only for multiple locks, because `close()` doesn't release serialized leases.
      const json = wanted.length > 1 ? lease.toJSON?.() : undefined;
      const { names = wanted, fences = [lease.fence] } = json ?? {};
      return Number.isNaN(lease.fence) ? [] : wanted.map((one) => fences[names.indexOf(one)] ?? Number.NaN);
    };

    const recorder = {
      /** Starts an operation. Its ID goes in the lease metadata, linking it to the server state. */
      invoked(wanted: Omit<Invoked, "type" | "at" | "op" | "client">): Operation {
        const op = `${name}-${++operations}`;
        asked.set(op, wanted.names);
        write({ type: "invoked", at: nowMs(), op, client: name, ...wanted });
        return op;
      },
      granted(op: Operation, lease: Held): void {
        granted++;
        const until = untilOf(lease);
        known.set(op, until);
        const fences = fencesOf(op, lease);
        const one = fences.length > 1 && { fence: lease.fence };
        write({ type: "granted", at: nowMs(), op, fences, ...one, until, ...describeLag() });
        const key = keyOf(lease.name, lease.fence);
        leases.set(key, { op, lease });
        const { signal } = lease;
        const lost = () => {
          leases.delete(key);
          if (!handed.has(op)) write({ type: "lost", at: nowMs(), op });
        };
        if (signal.aborted) lost();
        else signal.addEventListener("abort", lost, { once: true });
      },
      /** The SDK renewed a lease automatically. */
      renewed(lockName: string, fence: number): void {
        // During a conversion, the lease gets its new fencing token before the call returns.
        const held =
          leases.get(keyOf(lockName, fence)) ??
          [...leases.values()].find(({ lease }) => lease.name === lockName && lease.fence === fence);
        if (held) recorder.looked(held.op, held.lease);
      },
      /** Records that the holder read its lease's remaining time. */
      looked(op: Operation, lease: Held): void {
        const until = untilOf(lease);
        // A forward wall-clock jump reduces the reported time remaining, but the holder is still notified at the
        // expiration it knew before the jump.
        if (handed.has(op) || until <= nowMs() || until < (known.get(op) ?? 0)) return;
        known.set(op, until);
        write({ type: "extended", at: nowMs(), op, until });
      },
      /** Records the remaining time and weight that a lease object reports to its holder. */
      observed(op: Operation, view: Held, weight: number): void {
        const until = untilOf(view);
        if (until > nowMs()) write({ type: "observed", at: nowMs(), op, weight, until });
      },
      /** Records a handover, after which the holder ignores its own copy of the lease. */
      handed(op: Operation, to: string): void {
        handed.add(op);
        write({ type: "handed", at: nowMs(), op, to });
      },
      converted(op: Operation, lease: Held): void {
        write({ type: "converted", at: nowMs(), op, fences: fencesOf(op, lease) });
        leases.set(keyOf(lease.name, lease.fence), { op, lease });
      },
      releasing(op: Operation): void {
        write({ type: "releasing", at: nowMs(), op, ...describeLag() });
      },
      /** Timestamps and records any other event. */
      note: (event: WithoutTime<HistoryEvent>) => write({ ...event, at: nowMs() }),
      report,
    };
    return recorder;
  }

  return {
    history,
    write,
    violations,
    report,
    get granted() {
      return granted;
    },
    client,
  };
}
