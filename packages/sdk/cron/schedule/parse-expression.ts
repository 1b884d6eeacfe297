import { invalid } from "../../core/errors.ts";
import { checkOneOf } from "../../runs/limits-and-validation.ts";
import { normalizeText } from "./normalize-pasted-text.ts";
import { type CronField, translateCron, translateQuartz, WEEKDAY_FIELD } from "./translate-dialect-fields.ts";

/**
 * How to interpret a cron expression.
 *
 * - `cron`: cron(8), Vercel, QStash, GitHub Actions, Kubernetes, croner, and node-cron. Sunday is 0. With six fields,
 *   seconds come first.
 * - `cloudflare`, `deno`: **Sunday is 1**, and times are in UTC.
 * - `aws`: EventBridge. Sunday is 1. There are six fields, ending with the year.
 * - `quartz`: Sunday is 1, and seconds come first.
 *
 * If your code runs on Cloudflare or Deno, choose the dialect of the scheduler that fires the job, such as `cron` for
 * QStash or pg_cron. Otherwise, weekday numbers can be rejected or read as the wrong day. The platform wrappers and the
 * `from…` functions set it for you.
 *
 * Names such as `MON-FRI` mean the same in every dialect, as do step values (`5/15`: every 15, starting at 5) and
 * end-of-month offsets (`L-1`, `L-1W`).
 *
 * If an expression has both a day of the month and a weekday, Holdfast matches either one. However, node-cron requires
 * both to match, and so does cron(8) if either field starts with `*`. If your scheduler requires both, put a plus sign
 * before the weekday in Holdfast's copy of the expression: `0 0 1-7 * +MON`. Otherwise, Holdfast reports missed runs on
 * days that match only one field.
 */
export type ScheduleDialect = "cron" | "cloudflare" | "deno" | "aws" | "quartz";

export interface DialectRules {
  /** The field order for each supported field count. */
  readonly layouts: readonly (readonly CronField[])[];
  /** The field count, for error messages. */
  readonly count: string;
  /** Whether Quartz rules apply: Sunday is 1, and `?` and wraparound ranges such as FRI-MON are allowed. */
  readonly quartz: boolean;
  readonly utcOnly: boolean;
}

const FIVE_FIELDS: readonly CronField[] = ["minute", "hour", "day of month", "month", "day of week"];
const FIELDS_WITH_SECONDS: readonly CronField[] = [
  "second",
  "minute",
  "hour",
  "day of month",
  "month",
  "day of week",
];
const FIELDS_WITH_YEAR: readonly CronField[] = [
  "minute",
  "hour",
  "day of month",
  "month",
  "day of week",
  "year",
];
const SEVEN_FIELDS: readonly CronField[] = [
  "second",
  "minute",
  "hour",
  "day of month",
  "month",
  "day of week",
  "year",
];

const CLOUDFLARE_DENO_DIALECT: DialectRules = {
  layouts: [FIVE_FIELDS],
  count: "5",
  quartz: true,
  utcOnly: true,
};

export const DIALECTS: Readonly<Record<ScheduleDialect, DialectRules>> = {
  cron: {
    layouts: [FIVE_FIELDS, FIELDS_WITH_SECONDS],
    count: "5 (or 6, with seconds first)",
    quartz: false,
    utcOnly: false,
  },
  cloudflare: CLOUDFLARE_DENO_DIALECT,
  deno: CLOUDFLARE_DENO_DIALECT,
  aws: {
    layouts: [FIELDS_WITH_YEAR],
    count: "6 (with the year last)",
    quartz: true,
    utcOnly: false,
  },
  quartz: {
    layouts: [FIELDS_WITH_SECONDS, SEVEN_FIELDS],
    count: "6 (with seconds first) or 7 (plus the year)",
    quartz: true,
    utcOnly: false,
  },
};

/** Converts the fields to a croner expression, with seconds first and the year last, if present. */
export function toCronerExpression(
  dialect: DialectRules,
  fieldNames: readonly CronField[],
  fields: readonly string[],
): string {
  const translatedFields = fields.map((field, i) =>
    dialect.quartz
      ? translateQuartz(fieldNames[i] ?? "year", field.toUpperCase())
      : translateCron(fieldNames[i] ?? "year", field),
  );
  if (fieldNames.at(-1) !== "year") return translatedFields.join(" ");
  const secondsPrefix = fieldNames[0] === "second" ? [] : ["0"];
  return [...secondsPrefix, ...translatedFields].join(" ").replace(/^0 (.*) \*$/, "$1");
}

export interface CronExpression {
  readonly dialect: ScheduleDialect;
  readonly fields: readonly string[];
  /** The fields' names in order. Empty for an alias such as `@daily`. */
  readonly names: readonly CronField[];
  /** From a prefix such as `CRON_TZ=Europe/Berlin`, which QStash and Kubernetes use. */
  readonly timeZone: string | undefined;
}

const MAX_EXPRESSION_LENGTH = 256;

/**
 * @param dialect - If `undefined`, it's detected from the expression, falling back to cron(8).
 * @throws HoldfastError `invalid-argument` for an invalid or ambiguous expression.
 */
export function readExpression(schedule: unknown, dialect: ScheduleDialect | undefined): CronExpression {
  if (dialect !== undefined) checkOneOf("dialect", dialect, Object.keys(DIALECTS));
  if (typeof schedule !== "string" || schedule.length === 0 || schedule.length > MAX_EXPRESSION_LENGTH)
    throw invalid(
      `schedule must be a cron expression of 1 to ${MAX_EXPRESSION_LENGTH} characters, such as 0 2 * * *.`,
    );
  const [, zone, text = ""] = /^(?:(?:CRON_)?TZ=(\S+) )?(.*)$/.exec(normalizeText(schedule)) ?? [];
  if (/^(rate\(|at\(|@every |@reboot$)/i.test(text))
    throw invalid(
      `schedule ${text} has no fixed times: omit "schedule" and pass the event's time or ID as "occurrence".`,
    );
  const awsExpression = /^cron\((.*)\)$/i.exec(text)?.[1];
  const fields = (awsExpression ?? text).trim().split(" ");
  const resolvedDialect = awsExpression === undefined ? (dialect ?? detectDialect(fields)) : "aws";
  const names = text.startsWith("@") ? [] : getFieldNames(DIALECTS[resolvedDialect], fields);
  return { dialect: resolvedDialect, fields, names, timeZone: zone };
}

function getFieldNames({ layouts, count }: DialectRules, fields: readonly string[]): readonly CronField[] {
  const fieldNames = layouts.find(({ length }) => length === fields.length);
  if (!fieldNames)
    throw invalid(
      `schedule is invalid: it has ${fields.length} field${fields.length === 1 ? "" : "s"} but needs ${count}.`,
    );
  return fieldNames;
}

/**
 * Detects the dialect when it's unambiguous. cron(8) has no `?`. AWS and Quartz allow it only in the two day fields, so
 * with six fields, its position distinguishes AWS (minutes first) from Quartz (seconds first). Seven fields mean Quartz
 * if they include `?`, or if they have no numeric weekdays, as in the stored form of a Quartz expression.
 */
function detectDialect(fields: readonly string[]): ScheduleDialect {
  const questionMarkIndexes = fields.flatMap((field, i) => (field === "?" ? [i] : []));
  if (
    fields.length === 6 &&
    questionMarkIndexes.length > 0 &&
    questionMarkIndexes.every((i) => i === 2 || i === 4)
  )
    return "aws";
  if (fields.length === 7 && (questionMarkIndexes.length > 0 || !hasNumericWeekdays(fields[5] ?? "")))
    return "quartz";
  const weekdayField = fields.at(-1) ?? "";
  if (questionMarkIndexes.length > 0 && hasNumericWeekdays(weekdayField))
    throw ambiguousDaysError(weekdayField);
  return "cron";
}

export function hasNumericWeekdays(weekdayField: string): boolean {
  return /\d/.test(weekdayField.replace(/[#/]\d+/g, ""));
}

export function ambiguousDaysError(weekdayField: string): Error {
  const oneBasedDays = translateQuartz(WEEKDAY_FIELD, weekdayField);
  const zeroBasedDays = translateQuartz(
    WEEKDAY_FIELD,
    weekdayField.replace(/(?<![#/])\d/g, (day) => String((Number(day) % 7) + 1)),
  );
  return invalid(
    `schedule has ambiguous weekdays: ${weekdayField} means ${zeroBasedDays} in cron, but ${oneBasedDays} for Cloudflare, Deno, AWS and Quartz. ` +
      "Use day names, or set dialect.",
  );
}

/**
 * Returns the dialect of the runtime's built-in scheduler, if it has one. That scheduler isn't necessarily the one that
 * fired the job.
 */
export function runtimeDialect(): ScheduleDialect | undefined {
  const { navigator, Deno } = globalThis as {
    readonly navigator?: { readonly userAgent?: string };
    readonly Deno?: { readonly cron?: unknown };
  };
  if (navigator?.userAgent === "Cloudflare-Workers") return "cloudflare";
  return typeof Deno?.cron === "function" ? "deno" : undefined;
}
