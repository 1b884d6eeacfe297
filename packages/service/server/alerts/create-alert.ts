import type { AlertsOptions } from "../options/alerts.ts";
import type { AlertRule, DetectedProblem } from "./describe-problems.ts";

/** A webhook payload describing one problem, or multiple problems of the same kind. */
export interface Alert {
  /** Stays the same while the problem lasts, including in its `resolved` message. */
  readonly id: string;
  readonly rule: AlertRule;
  readonly tenant?: string;
  /** The lock or job name. For multiple problems, the name from the first one. */
  readonly name: string;
  /** The first few lock or job names. Only set for multiple problems. */
  readonly names?: readonly string[];
  /** When the problem started, in milliseconds since the epoch. */
  readonly since: number;
  readonly text: string;
  readonly url: string;
}

const MAX_NAMES_PER_ALERT = 20;
/** Maximum number of lost leases read per check. */
export const MAX_LOSSES_PER_CHECK = 200;

const GROUPED_ALERT_TEXTS: Readonly<Record<AlertRule, string>> = {
  failed: "jobs have failed",
  overdue: "jobs are overdue",
  held: "locks have been held for a long time",
  waited: "locks have had callers waiting for a long time",
  loss: "leases expired, were lost, or were force-released",
};

export function createAlert(
  problems: readonly DetectedProblem[],
  tenant: string | undefined,
  { dashboardUrl }: AlertsOptions,
): Alert {
  const [firstProblem] = problems as [DetectedProblem];
  const { key, occurrence, rule, name } = firstProblem;
  const since = Math.min(...problems.map((problem) => problem.since));
  const pageUrl = `${dashboardUrl.replace(/(?<!\/)\/+$/, "")}/#/${rule === "overdue" || rule === "failed" ? "jobs" : "locks"}`;
  const tenantQuery = tenant === undefined ? "" : `?tenant=${tenant}`;
  const baseFields = {
    id: [key, tenant ?? "", ...(occurrence === undefined ? [] : [occurrence])].join(" "),
    rule,
    ...(tenant !== undefined && { tenant }),
    name,
    since,
  };
  const url = `${pageUrl}${problems.length === 1 ? nameToUrlPath(name) : ""}${tenantQuery}`;
  const formatAlertLine = (text: string) => toOneLine(tenant === undefined ? text : `[${tenant}] ${text}`);
  if (problems.length === 1) return { ...baseFields, text: formatAlertLine(firstProblem.text), url };
  const names = [...new Set(problems.map((problem) => problem.name))].slice(0, MAX_NAMES_PER_ALERT);
  const namesText = names.slice(0, 3).join(", ");
  const isExactCount = rule !== "loss" || problems.length < MAX_LOSSES_PER_CHECK;
  const count = problems.reduce((sum, { leaseCount = 1 }) => sum + leaseCount, 0);
  const text = `${count}${isExactCount ? "" : " or more"} ${GROUPED_ALERT_TEXTS[rule]}: ${namesText}${names.length > 3 ? " and others" : ""}.`;
  return { ...baseFields, names, text: formatAlertLine(text), url };
}

/** Slack rejects the entire message if a link reaches 3,000 characters. */
const MAX_PATH_LENGTH = 2000;

/**
 * Returns the name as a URL path. If the path is too long or the name has an unpaired surrogate, returns "", so the
 * alert links to the list page instead.
 */
function nameToUrlPath(name: string): string {
  const path = name.isWellFormed() ? `/${encodeURIComponent(name)}` : "";
  return path.length > MAX_PATH_LENGTH ? "" : path;
}

/** Line breaks, other control characters, bidirectional controls, and unpaired surrogates. */
const UNPRINTABLE_PATTERN = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** Names, errors, and reasons are user input, so a line break in one could fake an additional alert. */
function toOneLine(text: string): string {
  return text.replace(
    UNPRINTABLE_PATTERN,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
