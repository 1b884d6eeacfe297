import { isAfter } from "../history/entries.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import { type Check, type Finding, findProblems, lossProblem, type Rule } from "./problems.ts";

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

/** What a webhook was sent, as it is stored. Later versions may add fields. */
export interface Reported {
  /** Alerts that are not over, with the problems that belong to them. */
  readonly open: readonly {
    readonly alert: Alert;
    readonly keys: readonly string[];
    /** The latest `since` of those problems. Earlier versions did not store it. */
    readonly begunBy?: number;
  }[];
  /** Until when further problems of a kind are collected, after many of them were reported together. */
  readonly quiet: Partial<Record<Rule, number>>;
  /** The id of the latest reported loss. */
  readonly loss: string;
}

export const NOTHING: Reported = { open: [], quiet: {}, loss: "0-0" };

export interface Changes {
  readonly alerts: readonly Alert[];
  readonly resolved: readonly Alert[];
  /** How many reported problems are over. An alert about several is resolved with the last of them. */
  readonly endedCount: number;
  /** To store once the webhook has them. */
  readonly reported: Reported;
}

/** Up to this many problems of a kind are reported one by one. Jobs matter most. */
const MAX_SINGLE: Readonly<Record<Rule, number>> = { failed: 20, overdue: 20, held: 3, waited: 3, loss: 3 };
const COLLECTED_MS = 900_000;
/** Older losses are not reported. */
export const RECENT_MS = 2 * COLLECTED_MS;
const MAX_PROBLEMS = 1000;
const MAX_NAMES = 20;
export const MAX_LOSSES = 200;

/** Returns what a webhook does not know yet: new problems, and reported ones that are over. */
export function findChanges(reported: Reported, seen: Check, options: AlertsOptions): Changes {
  const { now, tenant } = seen;
  const known = new Map(
    reported.open.flatMap(({ keys, begunBy = Infinity }) => keys.map((key) => [key, begunBy] as const)),
  );
  const current = findProblems(seen, options, known);
  const keys = new Set(current.map(({ key }) => key));
  const losses = (options.losses === false ? [] : seen.losses).filter(
    ({ id, at }) => isAfter(id, reported.loss) && now - at < RECENT_MS,
  );
  const fresh = [...current.filter(({ key }) => !known.has(key)), ...losses.map(lossProblem)];

  const quiet = { ...reported.quiet };
  const open: Reported["open"][number][] = [];
  let { loss } = reported;
  for (const rule of Object.keys(MAX_SINGLE) as Rule[]) {
    const found = fresh.filter((problem) => problem.rule === rule).slice(0, MAX_PROBLEMS);
    if (found.length === 0 || (quiet[rule] ?? 0) > now) continue;
    const isMany = found.length > MAX_SINGLE[rule];
    if (isMany) quiet[rule] = now + COLLECTED_MS;
    for (const group of isMany ? [found] : found.map((problem) => [problem]))
      open.push({
        alert: alertFor(group, tenant, options),
        keys: group.map(({ key }) => key),
        begunBy: Math.max(...group.map(({ since }) => since)),
      });
    for (const { id } of rule === "loss" ? losses : []) if (isAfter(id, loss)) loss = id;
  }

  const isRead = (rule: Rule) => seen.complete[rule === "held" || rule === "waited" ? "locks" : "jobs"];
  // A problem that is over leaves its alert, so that it is reported if it comes again.
  const earlier = reported.open.map((one) =>
    isRead(one.alert.rule) ? { ...one, keys: one.keys.filter((key) => keys.has(key)) } : one,
  );
  const lasting = earlier.filter((one) => one.keys.length > 0);
  return {
    alerts: open.map(({ alert }) => alert),
    resolved: earlier
      .filter((one) => one.keys.length === 0)
      .map(({ alert }) => ({ ...alert, text: `Resolved: ${alert.text}` })),
    endedCount: known.size - new Set(lasting.flatMap((one) => one.keys)).size,
    reported: {
      // A loss is over when it is reported.
      open: [...lasting, ...open.filter(({ alert }) => alert.rule !== "loss")],
      quiet,
      loss,
    },
  };
}

const MANY: Readonly<Record<Rule, string>> = {
  failed: "jobs have failed",
  overdue: "jobs are overdue",
  held: "locks have been held for long",
  waited: "locks have been waited for long",
  loss: "leases have expired or were lost, or their locks were broken",
};

function alertFor(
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
