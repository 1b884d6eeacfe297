import { isAfter } from "../history/entries.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import { type Alert, alertFor } from "./alert.ts";
import { legacySince } from "./legacy.ts";
import { type Finding, lossProblem, type Rule } from "./problems.ts";
import { type Check, findProblems, findStates } from "./state.ts";

/** What a webhook was sent, as it is stored. Later versions may add fields. */
export interface Reported {
  readonly open: readonly OpenAlert[];
  /** Until when further problems of a kind are collected, after many of them were reported together. */
  readonly quiet: Partial<Record<Rule, number>>;
  /** The id of the latest reported loss. */
  readonly loss: string;
  /** When the check began that has stored this. */
  readonly checkedAt: number;
}

/** An alert that is not over, with the problems that belong to it. */
interface OpenAlert {
  readonly alert: Alert;
  readonly keys: readonly string[];
  /** When each problem began, by its key. */
  readonly since?: Readonly<Record<string, number>>;
}

export const NOTHING: Reported = { open: [], quiet: {}, loss: "0-0", checkedAt: 0 };

export interface Changes {
  readonly alerts: readonly Alert[];
  /** An alert about several problems ends with the last of them. */
  readonly resolved: readonly Alert[];
  /** To store once the webhook has them. `undefined` if what is stored can stay. */
  readonly reported: Reported | undefined;
  /** Whether something is left for a later check to send. */
  readonly isPostponed: boolean;
}

/** Up to this many problems of a kind are reported one by one. Jobs matter most. */
const MAX_SINGLE: Readonly<Record<Rule, number>> = { failed: 20, overdue: 20, held: 3, waited: 3, loss: 3 };
const COLLECTED_MS = 900_000;
/** Older losses are not reported. */
const RECENT_MS = 2 * COLLECTED_MS;
const MAX_PROBLEMS = 1000;
/** Open alerts are stored again this often. If they expired, they would be sent again. */
const RENEW_MS = 86_400_000;
/** No check takes this long. A stored time that is further ahead comes from a wrong clock, and must not stop alerts. */
const MAX_CHECK_MS = 60_000;

/** Returns what a webhook does not know yet: new problems, and reported ones that are over. */
export function findChanges(before: Reported, check: Check, options: AlertsOptions): Changes {
  const ageMs = check.startedAt - before.checkedAt;
  // Another instance has read later and sent sooner. This older reading would undo that.
  if (ageMs < 0 && ageMs > -MAX_CHECK_MS)
    return { alerts: [], resolved: [], reported: undefined, isPostponed: true };
  const { lasting, resolved, hasEnded } = endAlerts(before.open, check, options);
  const { opened, quiet, loss, isPostponed } = openAlerts(before, check, options);
  // A loss is over when it is reported.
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
    // A problem that is over leaves its alert, so that it is reported if it comes again.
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
