import type { Operation } from "./events.ts";
import type { History, NameHistory } from "./history.ts";

/** Checks a history for one kind of violation. Each event costs O(1) or O(log n). */
export type Check = (history: History, measures: Measures, report: Report) => void;

/** Checks each name on its own. */
export function perName(check: (name: NameHistory, measures: Measures, report: Report) => void): Check {
  return ({ names }, measures, report) => {
    for (const name of names.values()) check(name, measures, report);
  };
}

/** A violation of one of the lock's promises. */
export interface Violation {
  /** The check that found it; see `CHECKS`. */
  readonly promise: string;
  /** When it happened, by the history's clock. */
  readonly at: number;
  /** The operations involved. */
  readonly ops: readonly Operation[];
  /** A sentence for people. */
  readonly text: string;
}

/**
 * Reports a violation with a template: its time, a colon, and the text. The operations in the text are those involved.
 *
 * @example report`${at}: ${{ op }} was granted ${{ name }} twice`;
 */
export type Report = (texts: TemplateStringsArray, at: number, ...parts: readonly Part[]) => void;

/** A part of a text: operations, a name or a time, which are formatted for people, or anything else. */
type Part =
  | { readonly op: Operation }
  | { readonly ops: readonly Operation[] }
  /** More operations that are involved. They are not in the text. */
  | { readonly besides: readonly Operation[] }
  | { readonly name: string }
  | { readonly at: number }
  | string
  | number
  | undefined;

export function reporter(history: History, promise: string, violations: Violation[]): Report {
  const ops = new Set<Operation>();
  const describePart = (part: Part): string => {
    if (typeof part !== "object") return String(part);
    if ("name" in part) return nameWords(part.name);
    if ("at" in part) return timeWords(part.at);
    const some = "op" in part ? [part.op] : "ops" in part ? part.ops : part.besides;
    for (const op of some) ops.add(op);
    return "besides" in part ? "" : opsWords(history, some);
  };
  return ([, first = "", ...texts], at, ...parts) => {
    ops.clear();
    const text = String.raw({ raw: [first.replace(": ", ""), ...texts] }, ...parts.map(describePart));
    violations.push({ promise, at, ops: [...ops], text });
  };
}

/** Options of the checks. Durations are in milliseconds. */
export interface CheckOptions {
  /** Which checks to run. Default: all. Checks that need missing data (fencing tokens, server states) find nothing. */
  readonly checks?: readonly string[];
  /**
   * How late a holder may learn of a loss, since clocks count whole milliseconds and timers fire slightly late. Does
   * not weaken mutual exclusion. Default: 5.
   */
  readonly toleranceMs?: number;
  /**
   * How long a grant to a waiter lasts until the client claims it. Default: not checked, unless an operation has its
   * own.
   */
  readonly claimMs?: number;
  /** After the last fault, how long a failed operation may leave data on the server. Default: not checked. */
  readonly graceMs?: number;
  /** After the last fault, how long a client may wait. Default: until the end of the history. */
  readonly livenessMs?: number;
  /** After the last fault, how long a name may be free while a client waits for it. Default: not checked. */
  readonly idleMs?: number;
  /**
   * How long a client's request takes at most to have its effect without a fault of the client or the server: a few
   * round trips. For histories that contain every fault. Default: not checked.
   */
  readonly promptMs?: number;
  /**
   * How long a fault may have effects after its end, such as a request that waits for a lost answer. Used with
   * `promptMs`. Default: 0.
   */
  readonly aftermathMs?: number;
  /**
   * How long it takes at most, without a fault, until a caller has the lease that the server has granted or confirmed.
   * Default: it is not checked that a lease lasts for its `ttlMs`.
   */
  readonly travelMs?: number;
  /** A lease that is renewed survives an outage that ends this long before it does. Default: not checked. */
  readonly recoveryMs?: number;
  /** How long a call that does not wait may take while the server does not answer. Default: not checked. */
  readonly tryMs?: number;
  /** Whether waiters that died with the holder are skipped together. Default: false, and not checked. */
  readonly skipsDead?: boolean;
  /** Whether a queue entry expires after `waitMs`. Default: false, and not checked. */
  readonly placesEnd?: boolean;
  /** Whether a release grants the lock to the next waiter in the same step. Default: false, and not checked. */
  readonly handsOn?: boolean;
  /**
   * With `handsOn`: how long clients with `fair: false` may take the lock again ahead of the next waiter. Default: 0.
   */
  readonly passedMs?: number;
  /**
   * After how many later grants of a name the server may forget an attempt and treat a late duplicate as a new request.
   * Default: never.
   */
  readonly remembered?: number;
}

/** The options with defaults applied. */
export type Measures = Omit<CheckOptions, "checks"> & { readonly toleranceMs: number };

export const DEFAULT_TOLERANCE_MS = 5;

const MAX_NAMED = 3;

/** `op 9, op 10 and 4 more` */
export function opsWords(history: History, ops: readonly Operation[]): string {
  const named = ops.slice(0, MAX_NAMED).map((op) => {
    const client = history.operations.get(op)?.client;
    return client === undefined ? `op ${op}` : `op ${op} (client ${client})`;
  });
  if (ops.length > MAX_NAMED) named.push(`${ops.length - MAX_NAMED} more`);
  const last = named.pop() ?? "nobody";
  return named.length > 0 ? `${named.join(", ")} and ${last}` : last;
}

export function timeWords(at: number): string {
  return at === Number.POSITIVE_INFINITY ? "forever" : String(Math.round(at * 1000) / 1000);
}

export function nameWords(name: string): string {
  return JSON.stringify(name);
}
