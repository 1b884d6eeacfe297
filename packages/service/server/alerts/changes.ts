import { isAfter } from "../history/entries.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import { type Alert, alertFor } from "./alert.ts";
import { legacySince } from "./legacy.ts";
import { type Finding, lossProblem, type Rule } from "./problems.ts";
import { type Check, findProblems, findStates } from "./state.ts";

/** The stored record of what a webhook was sent. Later versions may add fields. */
export interface Reported {
  readonly open: readonly OpenAlert[];
  /** After a grouped alert, new problems for that rule are held back until this time. */
  readonly quiet: Partial<Record<Rule, number>>;
  readonly loss: string;
  /** Start time of the check that stored this record. */
  readonly checkedAt: number;
}

interface OpenAlert {
  readonly alert: Alert;
  readonly keys: readonly string[];
  readonly since?: Readonly<Record<string, number>>;
}

export const NOTHING: Reported = { open: [], quiet: {}, loss: "0-0", checkedAt: 0 };

export interface Changes {
  readonly alerts: readonly Alert[];
  /** A grouped alert resolves when its last problem ends. */
  readonly resolved: readonly Alert[];
  /** The record to store after delivery, or `undefined` if no update is needed. */
  readonly reported: Reported | undefined;
  /** Whether anything remains for a later check to send. */
  readonly isPostponed: boolean;
}

/**
 * Maximum number of new problems per rule that get individual alerts. If a rule has more, they're grouped into one
 * alert. Job rules have a higher limit because they matter most.
 */
const MAX_SINGLE: Readonly<Record<Rule, number>> = { failed: 20, overdue: 20, held: 3, waited: 3, loss: 3 };
const COLLECTED_MS = 900_000;
/** Older losses are not reported. */
const RECENT_MS = 2 * COLLECTED_MS;
const MAX_PROBLEMS = 1000;
/** How often the stored record of open alerts is rewritten. If the record expired, the alerts would be sent again. */
const RENEW_MS = 86_400_000;
/**
 * No check takes this long. If the stored `checkedAt` is more than this long after the current check started, it came
 * from a bad clock and must not block alerts.
 */
const MAX_CHECK_MS = 60_000;

export function findChanges(before: Reported, check: Check, options: AlertsOptions): Changes {
  const ageMs = check.startedAt - before.checkedAt;
  // Another instance has already reported a newer check. Report nothing, because this check's older data would undo
  // that report.
  if (ageMs < 0 && ageMs > -MAX_CHECK_MS)
    return { alerts: [], resolved: [], reported: undefined, isPostponed: true };
  const { lasting, resolved, hasEnded } = endAlerts(before.open, check, options);
  const { opened, quiet, loss, isPostponed } = openAlerts(before, check, options);
  // Losses are one-time events, so they never stay open.
  const open = [...lasting, ...opened.filter(({ alert }) => alert.rule !== "loss")];
  const mustStore = hasEnded || opened.length > 0 || (open.length > 0 && Math.abs(ageMs) >= RENEW_MS);
  return {
    alerts: opened.map(({ alert }) => alert),
    resolved,
    reported: mustStore ? { open, quiet, loss, checkedAt: check.startedAt } : undefined,
    isPostponed,
  };
}

function endAlerts(open: readonly OpenAlert[], check: Check, options: AlertsOptions) {
  const problems = open.flatMap(({ alert, keys, since }) =>
    keys.map((key) => ({ key, rule: alert.rule, since: since?.[key] ?? legacySince(alert) })),
  );
  const states = findStates(problems, check, options);
  const lasting: OpenAlert[] = [];
  const resolved: Alert[] = [];
  for (const one of open) {
    // Remove ended problems from the alert so they're reported again if they recur.
    const keys = one.keys.filter((key) => states.get(key) === "open");
    const how = one.keys.every((key) => states.get(key) === "resolved") ? "Resolved" : "No longer watched";
    if (keys.length > 0) lasting.push({ ...one, keys });
    else resolved.push({ ...one.alert, text: `${how}: ${one.alert.text}` });
  }
  return { lasting, resolved, hasEnded: [...states.values()].some((state) => state !== "open") };
}

function openAlerts(before: Reported, check: Check, options: AlertsOptions) {
  const { now, tenant } = check;
  const known = new Set(before.open.flatMap(({ keys }) => keys));
  const losses = (options.losses === false ? [] : check.losses).filter(
    ({ id, at }) => isAfter(id, before.loss) && now - at < RECENT_MS,
  );
  const problems = findProblems(check, options).filter(({ key }) => !known.has(key));
  const fresh = [...problems, ...losses.map(lossProblem)];
  const quiet = { ...before.quiet };
  const groups: Finding[][] = [];
  let { loss } = before;
  for (const rule of Object.keys(MAX_SINGLE) as Rule[]) {
    const found = fresh.filter((problem) => problem.rule === rule).slice(0, MAX_PROBLEMS);
    if (found.length === 0 || (quiet[rule] ?? 0) > now) continue;
    const isMany = found.length > MAX_SINGLE[rule];
    if (isMany) quiet[rule] = now + COLLECTED_MS;
    groups.push(...(isMany ? [found] : found.map((problem) => [problem])));
    for (const { id } of rule === "loss" ? losses : []) if (isAfter(id, loss)) loss = id;
  }
  const opened = groups.map((group) => ({
    alert: alertFor(group, tenant, options),
    keys: group.map(({ key }) => key),
    since: Object.fromEntries(group.map(({ key, since }) => [key, since])),
  }));
  return { opened, quiet, loss, isPostponed: groups.flat().length < fresh.length };
}
