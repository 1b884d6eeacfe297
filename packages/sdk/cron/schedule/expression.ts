import { invalid } from "../../core/errors.ts";
import { checkOneOf } from "../../runs/validate.ts";
import { type Field, translateCron, translateQuartz, WEEKDAY } from "./fields.ts";
import { tidy } from "./normalize.ts";

/**
 * How to interpret a cron expression.
 *
 * - `cron`: cron(8), Vercel, QStash, GitHub Actions, Kubernetes, croner, and node-cron. Sunday is 0. With six fields,
 *   seconds come first.
 * - `cloudflare`, `deno`: **Sunday is 1**, and times are in UTC.
 * - `aws`: EventBridge. Sunday is 1. There are six fields, ending with the year.
 * - `quartz`: Sunday is 1, and seconds come first.
 */
export type ScheduleDialect = "cron" | "cloudflare" | "deno" | "aws" | "quartz";

export interface Dialect {
  /** The field order for each supported field count. */
  readonly forms: readonly (readonly Field[])[];
  /** The field count, for error messages. */
  readonly count: string;
  /** Whether Quartz rules apply: Sunday is 1, and `?` and wraparound ranges such as FRI-MON are allowed. */
  readonly quartz: boolean;
  readonly utcOnly: boolean;
}

const FIVE: readonly Field[] = ["minute", "hour", "day of month", "month", "day of week"];
const SIX: readonly Field[] = ["second", "minute", "hour", "day of month", "month", "day of week"];
const SIX_TO_YEAR: readonly Field[] = ["minute", "hour", "day of month", "month", "day of week", "year"];
const SEVEN: readonly Field[] = ["second", "minute", "hour", "day of month", "month", "day of week", "year"];

const TRIGGERS: Dialect = { forms: [FIVE], count: "5", quartz: true, utcOnly: true };

export const DIALECT: Readonly<Record<ScheduleDialect, Dialect>> = {
  cron: { forms: [FIVE, SIX], count: "5 (or 6, with seconds first)", quartz: false, utcOnly: false },
  cloudflare: TRIGGERS,
  deno: TRIGGERS,
  aws: {
    forms: [SIX_TO_YEAR],
    count: "6 (with the year last)",
    quartz: true,
    utcOnly: false,
  },
  quartz: {
    forms: [SIX, SEVEN],
    count: "6 (with seconds first) or 7 (plus the year)",
    quartz: true,
    utcOnly: false,
  },
};

/** Converts the fields to a croner expression, with seconds first and the year last, if present. */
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
 * @param dialect - If `undefined`, it's detected from the expression, falling back to cron(8).
 * @throws HoldfastError `invalid-argument` for an invalid or ambiguous expression.
 */
export function readExpression(schedule: unknown, dialect: ScheduleDialect | undefined): Expression {
  if (dialect !== undefined) checkOneOf("dialect", dialect, Object.keys(DIALECT));
  if (typeof schedule !== "string" || schedule.length === 0 || schedule.length > MAX_LENGTH)
    throw invalid(`schedule must be a cron expression of 1 to ${MAX_LENGTH} characters, such as 0 2 * * *.`);
  const [, zone, text = ""] = /^(?:(?:CRON_)?TZ=(\S+) )?(.*)$/.exec(tidy(schedule)) ?? [];
  if (/^(rate\(|at\(|@every |@reboot$)/i.test(text))
    throw invalid(
      `schedule ${text} has no fixed times: omit "schedule" and pass the event's time or ID as "occurrence".`,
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
      `schedule is invalid: it has ${fields.length} field${fields.length === 1 ? "" : "s"} but needs ${count}.`,
    );
  return names;
}

/**
 * Detects the dialect when it's unambiguous. cron(8) has no `?`. AWS and Quartz allow it only in the two day fields, so
 * with six fields, its position distinguishes AWS (minutes first) from Quartz (seconds first). Seven fields mean Quartz
 * if they include `?`, or if they have no numeric weekdays, as in the stored form of a Quartz expression.
 */
function detectDialect(fields: readonly string[]): ScheduleDialect {
  const places = fields.flatMap((field, i) => (field === "?" ? [i] : []));
  if (fields.length === 6 && places.length > 0 && places.every((i) => i === 2 || i === 4)) return "aws";
  if (fields.length === 7 && (places.length > 0 || !hasNumberedDays(fields[5] ?? ""))) return "quartz";
  const days = fields.at(-1) ?? "";
  if (places.length > 0 && hasNumberedDays(days)) throw ambiguousDays(days);
  return "cron";
}

export function hasNumberedDays(days: string): boolean {
  return /\d/.test(days.replace(/[#/]\d+/g, ""));
}

export function ambiguousDays(days: string): Error {
  const fromOne = translateQuartz(WEEKDAY, days);
  const fromZero = translateQuartz(
    WEEKDAY,
    days.replace(/(?<![#/])\d/g, (day) => String((Number(day) % 7) + 1)),
  );
  return invalid(
    `schedule has ambiguous weekdays: ${days} means ${fromZero} in cron, but ${fromOne} for Cloudflare, Deno, AWS and Quartz. ` +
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
