import { invalid } from "../../core/errors.ts";

/** One field of `Deno.CronSchedule`: a value, a list, or a range with a step. */
type DenoField =
  | number
  | { readonly exact: number | readonly number[] }
  | { readonly start?: number; readonly end?: number; readonly every?: number };

/** Accepts `Deno.CronSchedule`. */
export interface DenoSchedule {
  readonly minute?: DenoField;
  readonly hour?: DenoField;
  readonly dayOfMonth?: DenoField;
  readonly month?: DenoField;
  readonly dayOfWeek?: DenoField;
}

const FIELD_NAMES = ["minute", "hour", "dayOfMonth", "month", "dayOfWeek"] as const;
/** The start of an hour, a day, and a month. */
const FIELD_START_VALUES = ["0", "0", "1"];

/**
 * Returns the expression that `Deno.cron` fires for an object. Units smaller than the smallest one given are fixed at
 * their first value, so `{ hour: 3 }` fires once at 03:00 instead of in every minute of that hour.
 *
 * @throws HoldfastError `invalid-argument` for a field that Deno rejects too.
 */
export function toCronExpression(schedule: DenoSchedule): string {
  const fields = FIELD_NAMES.map((name) => formatField(name, schedule[name]));
  const [minute, hour, dayOfMonth, month, dayOfWeek] = fields;
  const smallestUnitIndex = [minute, hour, dayOfMonth ?? dayOfWeek, month].findIndex(
    (field) => field !== undefined,
  );
  return fields.map((field, i) => field ?? (i < smallestUnitIndex ? FIELD_START_VALUES[i] : "*")).join(" ");
}

function formatField(name: string, field: DenoField | undefined): string | undefined {
  if (field === undefined) return undefined;
  const { exact, start, end, every } = typeof field === "number" ? { exact: field } : Object(field);
  if (exact !== undefined) return String(exact);
  const hasEnd = end !== undefined;
  if (start === undefined && (hasEnd || every === undefined))
    throw invalid(
      `schedule.${name} must be a number, { exact }, { every }, or { start } with an optional end and every.`,
    );
  const range = hasEnd ? `${start}-${end}` : (start ?? "*");
  return hasEnd && every === undefined ? range : `${range}/${every ?? 1}`;
}
