import { invalid } from "../../core/errors.ts";
import { checkOneOf } from "../../runs/check.ts";
import { type Field, translateCron, translateQuartz, WEEKDAY } from "./fields.ts";
import { tidy } from "./tidy.ts";

// Which dialect a cron expression has, and what its fields mean there.

/**
 * How to read a cron expression.
 *
 * - `cron`: cron(8), Vercel, QStash, GitHub Actions, Kubernetes, croner, node-cron: weekdays from 0 = Sunday, seconds
 * first if there are six fields
 * - `cloudflare`, `deno`: weekdays from **1 = Sunday**, in UTC
 * - `aws`: EventBridge: weekdays from 1 = Sunday, six fields of which the last is the year
 * - `quartz`: weekdays from 1 = Sunday, seconds first
 */
export type ScheduleDialect = "cron" | "cloudflare" | "deno" | "aws" | "quartz";

export interface Dialect {
  /** The fields of an expression in order, for each possible number of fields. */
  readonly forms: readonly (readonly Field[])[];
  /** The number of fields, for error texts. */
  readonly count: string;
  /** True for the rules of Quartz: weekdays from 1 = Sunday, `?`, and ranges that wrap around, such as FRI-MON. */
  readonly quartz: boolean;
  /** True if the platform supports UTC only. */
  readonly utcOnly: boolean;
}

const FIVE: readonly Field[] = ["minute", "hour", "day of month", "month", "day of week"];
const SIX: readonly Field[] = ["second", "minute", "hour", "day of month", "month", "day of week"];
const SIX_TO_YEAR: readonly Field[] = ["minute", "hour", "day of month", "month", "day of week", "year"];
const SEVEN: readonly Field[] = ["second", "minute", "hour", "day of month", "month", "day of week", "year"];

const TRIGGERS: Dialect = { forms: [FIVE], count: "5", quartz: true, utcOnly: true };

export const DIALECT: Readonly<Record<ScheduleDialect, Dialect>> = {
  cron: { forms: [FIVE, SIX], count: "5, or 6 with seconds in front", quartz: false, utcOnly: false },
  cloudflare: TRIGGERS,
  deno: TRIGGERS,
  aws: {
    forms: [SIX_TO_YEAR],
    count: "6, of which the last is the year",
    quartz: true,
    utcOnly: false,
  },
  quartz: {
    forms: [SIX, SEVEN],
    count: "6 with seconds in front, or 7 with the year",
    quartz: true,
    utcOnly: false,
  },
};

/** Converts the fields to an expression for croner, with seconds first and the year last, if there are any. */
export function toCroner(dialect: Dialect, names: readonly Field[], fields: readonly string[]): string {
  const written = fields.map((field, i) =>
    dialect.quartz
      ? translateQuartz(names[i] ?? "year", field.toUpperCase())
      : translateCron(names[i] ?? "year", field),
  );
  if (names.at(-1) !== "year") return written.join(" ");
  const seconds = names[0] === "second" ? [] : ["0"];
  return [...seconds, ...written].join(" ").replace(/^0 (.*) \*$/, "$1");
}

/** A cron expression whose dialect is known. */
export interface Expression {
  readonly dialect: ScheduleDialect;
  readonly fields: readonly string[];
  /** The fields' names in order. Empty for a nickname such as `@daily`. */
  readonly names: readonly Field[];
  /** From a prefix such as `CRON_TZ=Europe/Berlin`, which QStash and Kubernetes use. */
  readonly timeZone: string | undefined;
}

const MAX_LENGTH = 256;

/**
 * Splits an expression into its fields.
 *
 * @param dialect - `undefined`: AWS if only AWS has such expressions, otherwise cron(8).
 * @throws HoldfastError `invalid-argument` for an invalid or ambiguous expression.
 */
export function readExpression(schedule: unknown, dialect: ScheduleDialect | undefined): Expression {
  if (dialect !== undefined) checkOneOf("dialect", dialect, Object.keys(DIALECT));
  if (typeof schedule !== "string" || schedule.length === 0 || schedule.length > MAX_LENGTH)
    throw invalid(`schedule must be a cron expression of 1 to ${MAX_LENGTH} characters, such as 0 2 * * *.`);
  const [, zone, text = ""] = /^(?:(?:CRON_)?TZ=(\S+) )?(.*)$/.exec(tidy(schedule)) ?? [];
  if (/^(rate\(|at\(|@every |@reboot$)/i.test(text))
    throw invalid(
      `schedule ${text} has no fixed times: omit schedule, and pass the time or id of the event as occurrence.`,
    );
  const aws = /^cron\((.*)\)$/i.exec(text)?.[1];
  const fields = (aws ?? text).trim().split(" ");
  const known = aws === undefined ? (dialect ?? detectDialect(fields)) : "aws";
  const names = text.startsWith("@") ? [] : nameFields(DIALECT[known], fields);
  return { dialect: known, fields, names, timeZone: zone };
}

function nameFields({ forms, count }: Dialect, fields: readonly string[]): readonly Field[] {
  const names = forms.find(({ length }) => length === fields.length);
  if (!names)
    throw invalid(
      `schedule cannot be read: it has ${fields.length} field${fields.length === 1 ? "" : "s"}, not ${count}.`,
    );
  return names;
}

/**
 * Determines the dialect if it is certain. An expression with `?` is not cron(8). With six fields, the position of `?`
 * separates AWS (minutes first) from Quartz (seconds first), since only the two day fields can have it. With seven
 * fields, it is Quartz, which is stored without `?` and with names of weekdays.
 */
function detectDialect(fields: readonly string[]): ScheduleDialect {
  const places = fields.flatMap((field, i) => (field === "?" ? [i] : []));
  if (fields.length === 6 && places.length > 0 && places.every((i) => i === 2 || i === 4)) return "aws";
  if (fields.length === 7 && (places.length > 0 || !hasNumberedDays(fields[5] ?? ""))) return "quartz";
  const days = fields.at(-1) ?? "";
  if (places.length > 0 && hasNumberedDays(days)) throw ambiguousDays(days);
  return "cron";
}

/** Whether the field has weekdays as numbers, which mean different days to different services. */
export function hasNumberedDays(days: string): boolean {
  return /\d/.test(days.replace(/[#/]\d+/g, ""));
}

/** The error for weekdays as numbers if the dialect is unknown. It names both meanings. */
export function ambiguousDays(days: string): Error {
  const fromOne = translateQuartz(WEEKDAY, days);
  const fromZero = translateQuartz(
    WEEKDAY,
    days.replace(/(?<![#/])\d/g, (day) => String((Number(day) % 7) + 1)),
  );
  return invalid(
    `schedule has weekdays as numbers: ${days} means ${fromZero} in cron, but ${fromOne} for Cloudflare, Deno, AWS and Quartz. ` +
      "Write names, or set dialect.",
  );
}

/**
 * Returns the dialect of the runtime's own scheduler, if it has one. The code may also be called by other schedulers.
 */
export function runtimeDialect(): ScheduleDialect | undefined {
  const { navigator, Deno } = globalThis as {
    readonly navigator?: { readonly userAgent?: string };
    readonly Deno?: { readonly cron?: unknown };
  };
  if (navigator?.userAgent === "Cloudflare-Workers") return "cloudflare";
  return typeof Deno?.cron === "function" ? "deno" : undefined;
}
