import { isIdAfter } from "../history/read-stream-entries.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import { type Alert, createAlert } from "./create-alert.ts";
import { type AlertRule, type DetectedProblem, lostLeaseProblem } from "./describe-problems.ts";
import { type AlertCheckResult, findProblemStates, findProblems } from "./evaluate-rules.ts";

/** The stored record of what a webhook was sent. Later versions may add fields. */
export interface SentAlertsState {
  readonly open: readonly OpenAlert[];
  /** After a grouped alert, new problems for that rule are held back until this time. */
  readonly quiet: Partial<Record<AlertRule, number>>;
  readonly loss: string;
  /** Start time of the check that stored this record. */
  readonly checkedAt: number;
}

interface OpenAlert {
  readonly alert: Alert;
  readonly keys: readonly string[];
  readonly since?: Readonly<Record<string, number>>;
}

export const EMPTY_SENT_ALERTS_STATE: SentAlertsState = { open: [], quiet: {}, loss: "0-0", checkedAt: 0 };

export interface AlertChanges {
  readonly alerts: readonly Alert[];
  /** A grouped alert resolves when its last problem ends. */
  readonly resolved: readonly Alert[];
  /** The record to store after delivery, or `undefined` if no update is needed. */
  readonly nextState: SentAlertsState | undefined;
  /** Whether anything remains for a later check to send. */
  readonly isPostponed: boolean;
}

/**
 * Maximum number of new problems per rule that get individual alerts. If a rule has more, they're grouped into one
 * alert. Job rules have a higher limit because they matter most.
 */
const MAX_INDIVIDUAL_ALERTS: Readonly<Record<AlertRule, number>> = {
  failed: 20,
  overdue: 20,
  held: 3,
  waited: 3,
  loss: 3,
};
const QUIET_PERIOD_MS = 900_000;
/** Older losses are not reported. */
const MAX_LOSS_AGE_MS = 2 * QUIET_PERIOD_MS;
const MAX_PROBLEMS_PER_RULE = 1000;
/** How often the stored record of open alerts is rewritten. If the record expired, the alerts would be sent again. */
const STATE_REWRITE_INTERVAL_MS = 86_400_000;
/**
 * No check takes this long. If the stored `checkedAt` is more than this long after the current check started, it came
 * from a bad clock and must not block alerts.
 */
const MAX_CHECK_DURATION_MS = 60_000;

export function findAlertChanges(
  previousState: SentAlertsState,
  checkResult: AlertCheckResult,
  options: AlertsOptions,
): AlertChanges {
  const stateAgeMs = checkResult.startedAt - previousState.checkedAt;
  // Another instance has already reported a newer check. Report nothing, because this check's older data would undo
  // that report.
  if (stateAgeMs < 0 && stateAgeMs > -MAX_CHECK_DURATION_MS)
    return { alerts: [], resolved: [], nextState: undefined, isPostponed: true };
  const { stillOpenAlerts, resolved, hasEndedProblem } = resolveAlerts(
    previousState.open,
    checkResult,
    options,
  );
  const { openedAlerts, quiet, loss, isPostponed } = openNewAlerts(previousState, checkResult, options);
  // Losses are one-time events, so they never stay open.
  const open = [...stillOpenAlerts, ...openedAlerts.filter(({ alert }) => alert.rule !== "loss")];
  const shouldStoreState =
    hasEndedProblem ||
    openedAlerts.length > 0 ||
    (open.length > 0 && Math.abs(stateAgeMs) >= STATE_REWRITE_INTERVAL_MS);
  return {
    alerts: openedAlerts.map(({ alert }) => alert),
    resolved,
    nextState: shouldStoreState ? { open, quiet, loss, checkedAt: checkResult.startedAt } : undefined,
    isPostponed,
  };
}

function resolveAlerts(
  openAlerts: readonly OpenAlert[],
  checkResult: AlertCheckResult,
  options: AlertsOptions,
) {
  // An alert stored without `since` has one start time for all its problems.
  const problems = openAlerts.flatMap(({ alert, keys, since }) =>
    keys.map((key) => ({ key, rule: alert.rule, since: since?.[key] ?? alert.since })),
  );
  const stateByKey = findProblemStates(problems, checkResult, options);
  const stillOpenAlerts: OpenAlert[] = [];
  const resolved: Alert[] = [];
  for (const openAlert of openAlerts) {
    // Remove ended problems from the alert so they're reported again if they recur.
    const keys = openAlert.keys.filter((key) => stateByKey.get(key) === "open");
    const statusLabel = openAlert.keys.every((key) => stateByKey.get(key) === "resolved")
      ? "Resolved"
      : "No longer watched";
    if (keys.length > 0) stillOpenAlerts.push({ ...openAlert, keys });
    else resolved.push({ ...openAlert.alert, text: `${statusLabel}: ${openAlert.alert.text}` });
  }
  return {
    stillOpenAlerts,
    resolved,
    hasEndedProblem: [...stateByKey.values()].some((state) => state !== "open"),
  };
}

function openNewAlerts(
  previousState: SentAlertsState,
  checkResult: AlertCheckResult,
  options: AlertsOptions,
) {
  const { now, tenant } = checkResult;
  const reportedKeys = new Set(previousState.open.flatMap(({ keys }) => keys));
  const newLossEvents = (options.losses === false ? [] : checkResult.losses).filter(
    ({ id, at }) => isIdAfter(id, previousState.loss) && now - at < MAX_LOSS_AGE_MS,
  );
  const problems = findProblems(checkResult, options).filter(({ key }) => !reportedKeys.has(key));
  const newProblems = [...problems, ...newLossEvents.map(lostLeaseProblem)];
  const quiet = { ...previousState.quiet };
  const problemGroups: DetectedProblem[][] = [];
  let { loss } = previousState;
  for (const rule of Object.keys(MAX_INDIVIDUAL_ALERTS) as AlertRule[]) {
    const ruleProblems = newProblems
      .filter((problem) => problem.rule === rule)
      .slice(0, MAX_PROBLEMS_PER_RULE);
    if (ruleProblems.length === 0 || (quiet[rule] ?? 0) > now) continue;
    const shouldGroup = ruleProblems.length > MAX_INDIVIDUAL_ALERTS[rule];
    if (shouldGroup) quiet[rule] = now + QUIET_PERIOD_MS;
    problemGroups.push(...(shouldGroup ? [ruleProblems] : ruleProblems.map((problem) => [problem])));
    for (const { id } of rule === "loss" ? newLossEvents : []) if (isIdAfter(id, loss)) loss = id;
  }
  const openedAlerts = problemGroups.map((group) => ({
    alert: createAlert(group, tenant, options),
    keys: group.map(({ key }) => key),
    since: Object.fromEntries(group.map(({ key, since }) => [key, since])),
  }));
  return { openedAlerts, quiet, loss, isPostponed: problemGroups.flat().length < newProblems.length };
}
