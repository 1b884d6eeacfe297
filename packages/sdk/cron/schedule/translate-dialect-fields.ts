// Rewrites each dialect's fields so that croner interprets them like the original scheduler.

export type CronField = "second" | "minute" | "hour" | "day of month" | "month" | "day of week" | "year";

const FIELD_RANGES: Readonly<Record<CronField, readonly [number, number]>> = {
  second: [0, 59],
  minute: [0, 59],
  hour: [0, 23],
  "day of month": [1, 31],
  month: [1, 12],
  "day of week": [1, 7],
  year: [1970, 2199],
};
export const WEEKDAY_FIELD = "day of week";
const WEEKDAY_NAMES = ["SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"];
const MONTH_NAMES = ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"];
const RANGE_STEP_PATTERN = /^(\*|[A-Z0-9]+)(?:-([A-Z0-9]+))?(?:\/(\d+))?$/;

/**
 * Translates a Quartz, Cloudflare, Deno, or AWS field to cron(8). Weekdays become names, because these services number
 * them from 1. Wraparound ranges, such as FRI-MON, become lists. Invalid fields are left for the parser to reject.
 */
export function translateQuartz(fieldName: CronField, text: string): string {
  if (text === "?") return "*";
  if (fieldName === "day of week") {
    // L: the last day of the week. 6L: the last Friday of the month. 2#1: its first Monday.
    if (text === "L") return "SAT";
    const nthWeekdayMatch = /^([A-Z]{3}|[1-7])(L|#[1-5])$/.exec(text);
    if (nthWeekdayMatch)
      return `${WEEKDAY_NAMES[parseFieldValue(WEEKDAY_FIELD, nthWeekdayMatch[1] ?? "") - 1] ?? nthWeekdayMatch[1]}${nthWeekdayMatch[2]}`;
  }
  return text
    .split(",")
    .map((part) => translateQuartzRange(fieldName, part))
    .join(",");
}

function translateQuartzRange(fieldName: CronField, part: string): string {
  const [, rangeStart = "", rangeEnd, stepText] = RANGE_STEP_PATTERN.exec(part) ?? [];
  const [min, max] = FIELD_RANGES[fieldName];
  if (rangeStart === "*") return part;
  const firstValue = parseFieldValue(fieldName, rangeStart);
  const lastValue =
    rangeEnd === undefined
      ? stepText === undefined
        ? firstValue
        : max
      : parseFieldValue(fieldName, rangeEnd);
  // The parser would accept weekday 0, so make invalid weekdays unparsable.
  if (!(firstValue >= min && firstValue <= max && lastValue >= min && lastValue <= max))
    return fieldName === WEEKDAY_FIELD ? `unknown_${part}` : part;
  const stepSize = Number(stepText ?? 1);
  const formatValue = (value: number) =>
    fieldName === "day of week" ? (WEEKDAY_NAMES[value - 1] ?? "") : String(value);
  if (firstValue === lastValue) return formatValue(firstValue);
  if (firstValue <= lastValue && stepSize === 1)
    return `${formatValue(firstValue)}-${formatValue(lastValue)}`;
  if (firstValue === min && lastValue === max) return `*/${stepSize}`;
  return expandRange(firstValue, lastValue, stepSize, [min, max]).map(formatValue).join(",") || part;
}

function expandRange(
  firstValue: number,
  lastValue: number,
  stepSize: number,
  [min, max]: readonly [number, number],
): number[] {
  const values: number[] = [];
  const unwrappedEnd = firstValue <= lastValue ? lastValue : lastValue + max - min + 1;
  for (let value = firstValue; stepSize > 0 && value <= unwrappedEnd; value += stepSize)
    values.push(value > max ? value - max + min - 1 : value);
  return values;
}

function parseFieldValue(fieldName: CronField, text: string): number {
  const names = fieldName === WEEKDAY_FIELD ? WEEKDAY_NAMES : fieldName === "month" ? MONTH_NAMES : [];
  const index = names.indexOf(text);
  return index < 0 ? (/^\d+$/.test(text) ? Number(text) : Number.NaN) : index + 1;
}

const FULL_NAME_PATTERN =
  /\b(?:(?:sun|mon|tues|wednes|thurs|fri|satur)day|january|february|march|april|june|july|august|september|october|november|december)\b/gi;

/**
 * Rewrites syntax that some `cron` dialect schedulers accept but croner doesn't: full names and wraparound ranges
 * (node-cron), `5/15` for "from 5, every 15" (Kubernetes, Spring), and steps larger than the field's range, which match
 * once (cron(8)).
 */
export function translateCron(fieldName: CronField, text: string): string {
  // `+MON`: both the day and the weekday must match.
  if (fieldName === WEEKDAY_FIELD && text.startsWith("+"))
    return `+${translateCron(fieldName, text.slice(1))}`;
  const [min, max] = fieldName === WEEKDAY_FIELD ? [0, 6] : FIELD_RANGES[fieldName];
  const translateStep = (part: string) => {
    const [, rangeStart, rangeEnd, stepText] = RANGE_STEP_PATTERN.exec(part.toUpperCase()) ?? [];
    if (rangeStart === undefined || stepText === undefined) return part;
    if (Number(stepText) > max - min + 1) return rangeStart === "*" ? String(min) : rangeStart;
    return rangeStart === "*" || rangeEnd !== undefined ? part : `${rangeStart}-${max}/${stepText}`;
  };
  const parts = text.replace(FULL_NAME_PATTERN, (name) => name.slice(0, 3)).split(",");
  return parts.map((part) => expandWrappingRange(fieldName, part) ?? translateStep(part)).join(",");
}

/** Returns a range such as `22-2` or `FRI-MON` as a list, and `undefined` for anything else. */
function expandWrappingRange(fieldName: CronField, part: string): string | undefined {
  const [, rangeStart = "", rangeEnd = "", stepSize = 1] = RANGE_STEP_PATTERN.exec(part.toUpperCase()) ?? [];
  // Croner reads SUN as 7 at the end of a range, and as 0 at its start.
  if (rangeEnd === "SUN") return rangeStart === "SUN" ? "SUN" : undefined;
  const [min, max] = fieldName === WEEKDAY_FIELD ? [0, 6] : FIELD_RANGES[fieldName];
  const parseValue = (text: string) =>
    fieldName === WEEKDAY_FIELD && WEEKDAY_NAMES.includes(text)
      ? WEEKDAY_NAMES.indexOf(text)
      : parseFieldValue(fieldName, text);
  const [firstValue, lastValue] = [parseValue(rangeStart), parseValue(rangeEnd)];
  // 7 is Sunday too, so `7-2` is `0-2`.
  const isFromSunday = fieldName === WEEKDAY_FIELD && firstValue === 7 && lastValue < firstValue;
  if (!(isFromSunday || (min <= lastValue && lastValue < firstValue && firstValue <= max))) return undefined;
  // Write weekdays as names, because stored expressions are parsed without a dialect.
  const formatValue = (value: number) => (fieldName === WEEKDAY_FIELD ? WEEKDAY_NAMES[value] : value);
  return (
    expandRange(firstValue, lastValue, Number(stepSize), [min, max]).map(formatValue).join(",") || undefined
  );
}
