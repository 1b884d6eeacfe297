import type { Operation } from "./event-types.ts";
import type { History, LockHistory } from "./history.ts";

/** Checks a history for one kind of violation. Each event costs O(1) or O(log n). */
export type HistoryCheck = (
  history: History,
  checkOptions: ResolvedCheckOptions,
  report: ReportViolation,
) => void;

export function checkEachLock(
  check: (lock: LockHistory, checkOptions: ResolvedCheckOptions, report: ReportViolation) => void,
): HistoryCheck {
  return ({ names }, checkOptions, report) => {
    for (const lock of names.values()) check(lock, checkOptions, report);
  };
}

/** A violation of a lock guarantee. */
export interface Violation {
  /** The check that found it; see `CHECKS`. */
  readonly promise: string;
  /** When it happened, by the history's clock. */
  readonly at: number;
  /** The operations involved. */
  readonly ops: readonly Operation[];
  /** A human-readable description. */
  readonly text: string;
}

/**
 * Reports a violation as a tagged template: the time, a colon, then the message. Operations in the message are recorded
 * as involved.
 *
 * @example report`${at}: ${{ op }} was granted ${{ name }} twice`;
 */
export type ReportViolation = (
  strings: TemplateStringsArray,
  at: number,
  ...parts: readonly MessagePart[]
) => void;

type MessagePart =
  | { readonly op: Operation }
  | { readonly ops: readonly Operation[] }
  /** Operations to record as involved without naming them in the message. */
  | { readonly besides: readonly Operation[] }
  | { readonly name: string }
  | { readonly at: number }
  | string
  | number
  | undefined;

export function createReporter(
  history: History,
  checkName: string,
  violations: Violation[],
): ReportViolation {
  const ops = new Set<Operation>();
  const describePart = (part: MessagePart): string => {
    if (typeof part !== "object") return String(part);
    if ("name" in part) return formatName(part.name);
    if ("at" in part) return formatTime(part.at);
    const involvedOps = "op" in part ? [part.op] : "ops" in part ? part.ops : part.besides;
    for (const op of involvedOps) ops.add(op);
    return "besides" in part ? "" : formatOps(history, involvedOps);
  };
  return ([, firstString = "", ...strings], at, ...parts) => {
    ops.clear();
    const text = String.raw({ raw: [firstString.replace(": ", ""), ...strings] }, ...parts.map(describePart));
    violations.push({ promise: checkName, at, ops: [...ops], text });
  };
}

/** Options for the checks. Durations are in milliseconds. */
export interface CheckOptions {
  /**
   * The checks to run. A check finds nothing if the history lacks the data it needs (fencing tokens or server states).
   * Default: all.
   */
  readonly checks?: readonly string[];
  /**
   * How late a holder may detect a lost lease. Allows for millisecond rounding and slightly late timers. Doesn't weaken
   * mutual exclusion. Default: 5.
   */
  readonly toleranceMs?: number;
  /** How long a waiter's unconfirmed reservation lasts. Default: not checked, unless the operation sets `claimMs`. */
  readonly claimMs?: number;
  /** How long a failed operation may leave data on the server after the last fault. Default: not checked. */
  readonly graceMs?: number;
  /** How long a client may wait after the last fault. Default: until the history ends. */
  readonly livenessMs?: number;
  /** How long a lock with a waiter may stay free after the last fault. Default: not checked. */
  readonly idleMs?: number;
  /**
   * Maximum time for a request to take effect without client or server faults, typically a few round trips. Use it for
   * histories that record every fault. Default: not checked.
   */
  readonly promptMs?: number;
  /**
   * How long a fault's effects may linger, such as a request waiting for a lost response. Used with `promptMs`.
   * Default: 0.
   */
  readonly aftermathMs?: number;
  /**
   * Maximum time, without faults, for a lease to reach the caller after the server grants or confirms it. By default,
   * leases aren't checked to last their full `ttlMs`.
   */
  readonly travelMs?: number;
  /** A renewing lease must survive an outage that ends this long before the lease expires. Default: not checked. */
  readonly recoveryMs?: number;
  /** How long a non-waiting call may take while the server is unresponsive. Default: not checked. */
  readonly tryMs?: number;
  /** Whether waiters that died with the holder are skipped together. Default: false (not checked). */
  readonly skipsDead?: boolean;
  /** Whether a queue entry expires after `waitMs`. Default: false (not checked). */
  readonly placesEnd?: boolean;
  /** Whether a release atomically grants the lock to the next waiter. Default: false (not checked). */
  readonly handsOn?: boolean;
  /** With `handsOn`, how long `fair: false` clients may reacquire the lock ahead of the next waiter. Default: 0. */
  readonly passedMs?: number;
  /**
   * After this many later grants of a lock, the server may forget an attempt and treat a late duplicate as a new
   * request. Default: never.
   */
  readonly remembered?: number;
}

export type ResolvedCheckOptions = Omit<CheckOptions, "checks"> & { readonly toleranceMs: number };

export const DEFAULT_TOLERANCE_MS = 5;

const MAX_LISTED_OPS = 3;

/** `op 9, op 10 and 4 more` */
export function formatOps(history: History, ops: readonly Operation[]): string {
  const labels = ops.slice(0, MAX_LISTED_OPS).map((op) => {
    const client = history.operations.get(op)?.client;
    return client === undefined ? `op ${op}` : `op ${op} (client ${client})`;
  });
  if (ops.length > MAX_LISTED_OPS) labels.push(`${ops.length - MAX_LISTED_OPS} more`);
  const lastLabel = labels.pop() ?? "nobody";
  return labels.length > 0 ? `${labels.join(", ")} and ${lastLabel}` : lastLabel;
}

export function formatTime(timestamp: number): string {
  return timestamp === Number.POSITIVE_INFINITY ? "forever" : String(Math.round(timestamp * 1000) / 1000);
}

export function formatName(name: string): string {
  return JSON.stringify(name);
}
