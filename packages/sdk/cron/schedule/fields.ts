// Rewrites each dialect's fields so that croner interprets them like the original scheduler.

export type Field = "second" | "minute" | "hour" | "day of month" | "month" | "day of week" | "year";

const LIMITS: Readonly<Record<Field, readonly [number, number]>> = {
  second: [0, 59],
  minute: [0, 59],
  hour: [0, 23],
  "day of month": [1, 31],
  month: [1, 12],
  "day of week": [1, 7],
  year: [1970, 2199],
};
export const WEEKDAY = "day of week";
const DAYS = ["SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"];
const MONTHS = ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"];
const PART_PATTERN = /^(\*|[A-Z0-9]+)(?:-([A-Z0-9]+))?(?:\/(\d+))?$/;

/**
 * Translates a Quartz, Cloudflare, Deno, or AWS field to cron(8). Weekdays become names, because these services number
 * them from 1. Wraparound ranges, such as FRI-MON, become lists. Invalid fields are left for the parser to reject.
 */
export function translateQuartz(field: Field, text: string): string {
  if (text === "?") return "*";
  if (field === "day of week") {
    // L: the last day of the week. 6L: the last Friday of the month. 2#1: its first Monday.
    if (text === "L") return "SAT";
    const specialMatch = /^([A-Z]{3}|[1-7])(L|#[1-5])$/.exec(text);
    if (specialMatch)
      return `${DAYS[readValue(WEEKDAY, specialMatch[1] ?? "") - 1] ?? specialMatch[1]}${specialMatch[2]}`;
  }
  return text
    .split(",")
    .map((part) => translatePart(field, part))
    .join(",");
}

function translatePart(field: Field, part: string): string {
  const [, from = "", to, stepText] = PART_PATTERN.exec(part) ?? [];
  const [min, max] = LIMITS[field];
  if (from === "*") return part;
  const first = readValue(field, from);
  const last = to === undefined ? (stepText === undefined ? first : max) : readValue(field, to);
  // The parser would accept weekday 0, so make invalid weekdays unparsable.
  if (!(first >= min && first <= max && last >= min && last <= max))
    return field === WEEKDAY ? `unknown_${part}` : part;
  const step = Number(stepText ?? 1);
  const formatValue = (value: number) => (field === "day of week" ? (DAYS[value - 1] ?? "") : String(value));
  if (first === last) return formatValue(first);
  if (first <= last && step === 1) return `${formatValue(first)}-${formatValue(last)}`;
  if (first === min && last === max) return `*/${step}`;
  return expandRange(first, last, step, [min, max]).map(formatValue).join(",") || part;
}

function expandRange(
  first: number,
  last: number,
  step: number,
  [min, max]: readonly [number, number],
): number[] {
  const values: number[] = [];
  const end = first <= last ? last : last + max - min + 1;
  for (let value = first; step > 0 && value <= end; value += step)
    values.push(value > max ? value - max + min - 1 : value);
  return values;
}

function readValue(field: Field, text: string): number {
  const names = field === WEEKDAY ? DAYS : field === "month" ? MONTHS : [];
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
export function translateCron(field: Field, text: string): string {
  // `+MON`: both the day and the weekday must match.
  if (field === WEEKDAY && text.startsWith("+")) return `+${translateCron(field, text.slice(1))}`;
  const [min, max] = field === WEEKDAY ? [0, 6] : LIMITS[field];
  const translateStep = (part: string) => {
    const [, from, to, step] = PART_PATTERN.exec(part.toUpperCase()) ?? [];
    if (from === undefined || step === undefined) return part;
    if (Number(step) > max - min + 1) return from === "*" ? String(min) : from;
    return from === "*" || to !== undefined ? part : `${from}-${max}/${step}`;
  };
  const parts = text.replace(FULL_NAME_PATTERN, (name) => name.slice(0, 3)).split(",");
  return parts.map((part) => expandWrappingRange(field, part) ?? translateStep(part)).join(",");
}

/** Returns a range such as `22-2` or `FRI-MON` as a list, and `undefined` for anything else. */
function expandWrappingRange(field: Field, part: string): string | undefined {
  const [, from = "", to = "", step = 1] = PART_PATTERN.exec(part.toUpperCase()) ?? [];
  // Croner reads SUN as 7 at the end of a range, and as 0 at its start.
  if (to === "SUN") return from === "SUN" ? "SUN" : undefined;
  const [min, max] = field === WEEKDAY ? [0, 6] : LIMITS[field];
  const parseValue = (text: string) =>
    field === WEEKDAY && DAYS.includes(text) ? DAYS.indexOf(text) : readValue(field, text);
  const [first, last] = [parseValue(from), parseValue(to)];
  // 7 is Sunday too, so `7-2` is `0-2`.
  const isFromSunday = field === WEEKDAY && first === 7 && last < first;
  if (!(isFromSunday || (min <= last && last < first && first <= max))) return undefined;
  // Write weekdays as names, because stored expressions are parsed without a dialect.
  const formatValue = (value: number) => (field === WEEKDAY ? DAYS[value] : value);
  return expandRange(first, last, Number(step), [min, max]).map(formatValue).join(",") || undefined;
}
