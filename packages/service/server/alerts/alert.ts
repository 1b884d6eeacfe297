import type { AlertsOptions } from "../options/alerts.ts";
import type { Finding, Rule } from "./problems.ts";

/** A webhook payload describing one problem, or multiple problems of the same kind. */
export interface Alert {
  /** Stays the same while the problem lasts, including in its `resolved` message. */
  readonly id: string;
  readonly rule: Rule;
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

const MAX_NAMES = 20;
/** Maximum number of lost leases read per check. */
export const MAX_LOSSES = 200;

const GROUP_MESSAGES: Readonly<Record<Rule, string>> = {
  failed: "jobs have failed",
  overdue: "jobs are overdue",
  held: "locks have been held for a long time",
  waited: "locks have had callers waiting for a long time",
  loss: "leases expired, were lost, or were force-released",
};

export function createAlert(
  group: readonly Finding[],
  tenant: string | undefined,
  { dashboardUrl }: AlertsOptions,
): Alert {
  const [first] = group as [Finding];
  const { key, occurrence, rule, name } = first;
  const since = Math.min(...group.map((problem) => problem.since));
  const page = `${dashboardUrl.replace(/\/+$/, "")}/#/${rule === "overdue" || rule === "failed" ? "jobs" : "locks"}`;
  const query = tenant === undefined ? "" : `?tenant=${tenant}`;
  const baseFields = {
    id: [key, tenant ?? "", ...(occurrence === undefined ? [] : [occurrence])].join(" "),
    rule,
    ...(tenant !== undefined && { tenant }),
    name,
    since,
  };
  const url = `${page}${group.length === 1 ? toPath(name) : ""}${query}`;
  const toLine = (text: string) => toOneLine(tenant === undefined ? text : `[${tenant}] ${text}`);
  if (group.length === 1) return { ...baseFields, text: toLine(first.text), url };
  const names = [...new Set(group.map((problem) => problem.name))].slice(0, MAX_NAMES);
  const namesText = names.slice(0, 3).join(", ");
  const isExactCount = rule !== "loss" || group.length < MAX_LOSSES;
  const text = `${group.length}${isExactCount ? "" : " or more"} ${GROUP_MESSAGES[rule]}: ${namesText}${names.length > 3 ? " and others" : ""}.`;
  return { ...baseFields, names, text: toLine(text), url };
}

/** Slack rejects the entire message if a link reaches 3,000 characters. */
const MAX_PATH_LENGTH = 2000;

/**
 * Returns the name as a URL path. If the path is too long or the name has an unpaired surrogate, returns "", so the
 * alert links to the list page instead.
 */
function toPath(name: string): string {
  const path = name.isWellFormed() ? `/${encodeURIComponent(name)}` : "";
  return path.length > MAX_PATH_LENGTH ? "" : path;
}

/** Line breaks, other control characters, bidirectional controls, and unpaired surrogates. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** Names, errors, and reasons are user input, so a line break in one could fake an additional alert. */
function toOneLine(text: string): string {
  return text.replace(
    UNPRINTABLE,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
