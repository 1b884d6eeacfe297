import type { AlertsOptions } from "../options/alerts.ts";
import type { Finding, Rule } from "./problems.ts";

/** What a webhook gets: one problem, or several of the same kind. */
export interface Alert {
  /** The same for as long as the problem lasts, also in its `resolved` message. */
  readonly id: string;
  readonly rule: Rule;
  readonly tenant?: string;
  /** The name of the lock or the job; for several, of the first. */
  readonly name: string;
  /** Only for several: the first of their names. */
  readonly names?: readonly string[];
  /** When the problem began, in ms since the epoch. */
  readonly since: number;
  readonly text: string;
  /** The URL of its page in the dashboard. */
  readonly url: string;
}

const MAX_NAMES = 20;
/** How many losses a check reads. */
export const MAX_LOSSES = 200;

const MANY: Readonly<Record<Rule, string>> = {
  failed: "jobs have failed",
  overdue: "jobs are overdue",
  held: "locks have been held for long",
  waited: "locks have been waited for long",
  loss: "leases have expired or were lost, or their locks were broken",
};

export function alertFor(
  group: readonly Finding[],
  tenant: string | undefined,
  { dashboardUrl }: AlertsOptions,
): Alert {
  const [first] = group as [Finding];
  const { key, occurrence, rule, name } = first;
  const since = Math.min(...group.map((problem) => problem.since));
  const page = `${dashboardUrl.replace(/\/+$/, "")}/#/${rule === "overdue" || rule === "failed" ? "jobs" : "locks"}`;
  const query = tenant === undefined ? "" : `?tenant=${tenant}`;
  const about = {
    id: [key, tenant ?? "", ...(occurrence === undefined ? [] : [occurrence])].join(" "),
    rule,
    ...(tenant !== undefined && { tenant }),
    name,
    since,
  };
  const url = `${page}${group.length === 1 ? toPath(name) : ""}${query}`;
  const toLine = (text: string) => toOneLine(tenant === undefined ? text : `[${tenant}] ${text}`);
  if (group.length === 1) return { ...about, text: toLine(first.text), url };
  const names = [...new Set(group.map((problem) => problem.name))].slice(0, MAX_NAMES);
  const shown = names.slice(0, 3).join(", ");
  const isAll = rule !== "loss" || group.length < MAX_LOSSES;
  const text = `${group.length}${isAll ? "" : " or more"} ${MANY[rule]}: ${shown}${names.length > 3 ? " and others" : ""}.`;
  return { ...about, names, text: toLine(text), url };
}

/** Slack refuses a whole message if one of its links has 3,000 characters. */
const MAX_PATH_LENGTH = 2000;

/** The link of a name that is too long for that, or has half of a character, leads to the list. */
function toPath(name: string): string {
  const path = name.isWellFormed() ? `/${encodeURIComponent(name)}` : "";
  return path.length > MAX_PATH_LENGTH ? "" : path;
}

/** Line breaks, other control characters, changes of direction and halves of characters. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** Names, errors and reasons come from users, and must not look like further alerts. */
function toOneLine(text: string): string {
  return text.replace(UNPRINTABLE, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
