import type {
  HistoryEvent,
  Invoked,
  Operation,
  Violation,
} from "../../packages/dev/testing/history/index.ts";
import type { Machine } from "../../packages/dev/testing/simulation/index.ts";
import type { HeldLease } from "./requests-by-lock-kind.ts";

export type Recorder = ReturnType<typeof createRecorder>;
export type ClientRecorder = ReturnType<Recorder["client"]>;

type WithoutTime<Event> = Event extends HistoryEvent ? Omit<Event, "at"> : never;

/**
 * Records what clients do and observe, timestamped with the true time.
 *
 * @param onEvent - Called with each event.
 */
export function createRecorder(nowMs: () => number, onEvent?: (event: HistoryEvent) => void) {
  const history: HistoryEvent[] = [];
  const namesByOperation = new Map<Operation, readonly string[]>();
  const write = (event: HistoryEvent) => {
    history.push(event);
    onEvent?.(event);
  };
  const violations: Violation[] = [];
  /** Records a violation that the history doesn't show. */
  const report = (promise: string, text: string, ops: readonly Operation[] = []) =>
    void violations.push({ promise, at: nowMs(), ops, text });
  let grantCount = 0;
  let operationCount = 0;

  function client(name: string, machine: Machine) {
    const leases = new Map<string, { op: Operation; lease: HeldLease }>();
    /** Each operation's lease expiration, as last known to its holder. */
    const knownExpirations = new Map<Operation, number>();
    const keyOf = (lockName: string, fence: number) => `${lockName} ${fence}`;
    /** The expiration according to the lease, corrected for clock lag, which a lease can't detect. */
    const expirationOf = (lease: HeldLease) => nowMs() + (lease.remainingMs() - machine.lagMs) / machine.rate;
    const describeLag = () => machine.lagMs > 0 && { clockLagMs: machine.lagMs / machine.rate };
    const handedOver = new Set<Operation>();

    /** Fencing tokens in request order. Empty if the lock has none. */
    const fencesOf = (op: Operation, lease: HeldLease) => {
      const requestedNames = namesByOperation.get(op) ?? [];
      // Call `handOver()` only for multiple locks, because `close()` doesn't release such leases.
      const json = requestedNames.length > 1 ? lease.handOver?.() : undefined;
      const { names = requestedNames, fences = [lease.fence] } = json ?? {};
      return Number.isNaN(lease.fence)
        ? []
        : requestedNames.map((lockName) => fences[names.indexOf(lockName)] ?? Number.NaN);
    };

    const recorder = {
      /** Starts an operation. Its ID goes in the lease metadata, linking it to the server state. */
      invoked(request: Omit<Invoked, "type" | "at" | "op" | "client">): Operation {
        const op = `${name}-${++operationCount}`;
        namesByOperation.set(op, request.names);
        write({ type: "invoked", at: nowMs(), op, client: name, ...request });
        return op;
      },
      granted(op: Operation, lease: HeldLease): void {
        grantCount++;
        const until = expirationOf(lease);
        knownExpirations.set(op, until);
        const fences = fencesOf(op, lease);
        const singleFence = fences.length > 1 && { fence: lease.fence };
        write({ type: "granted", at: nowMs(), op, fences, ...singleFence, until, ...describeLag() });
        const key = keyOf(lease.name, lease.fence);
        leases.set(key, { op, lease });
        const { signal } = lease;
        const onLost = () => {
          leases.delete(key);
          if (!handedOver.has(op)) write({ type: "lost", at: nowMs(), op });
        };
        if (signal.aborted) onLost();
        else signal.addEventListener("abort", onLost, { once: true });
      },
      /** The SDK renewed a lease automatically. */
      renewed(lockName: string, fence: number): void {
        // During a conversion, the lease gets its new fencing token before the call returns.
        const held =
          leases.get(keyOf(lockName, fence)) ??
          [...leases.values()].find(({ lease }) => lease.name === lockName && lease.fence === fence);
        if (held) recorder.checkedRemaining(held.op, held.lease);
      },
      /** Records that the holder read its lease's remaining time. */
      checkedRemaining(op: Operation, lease: HeldLease): void {
        const until = expirationOf(lease);
        // A forward wall-clock jump reduces the reported time remaining, but the holder is still notified at the
        // expiration it knew before the jump.
        if (handedOver.has(op) || until <= nowMs() || until < (knownExpirations.get(op) ?? 0)) return;
        knownExpirations.set(op, until);
        write({ type: "extended", at: nowMs(), op, until });
      },
      /** Records the remaining time and weight that a lease object reports to its holder. */
      observed(op: Operation, view: HeldLease, weight: number): void {
        const until = expirationOf(view);
        if (until > nowMs()) write({ type: "observed", at: nowMs(), op, weight, until });
      },
      /** Records a handover, after which the holder ignores its own copy of the lease. */
      handed(op: Operation, to: string): void {
        handedOver.add(op);
        write({ type: "handed", at: nowMs(), op, to });
      },
      converted(op: Operation, lease: HeldLease): void {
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
      return grantCount;
    },
    client,
  };
}
