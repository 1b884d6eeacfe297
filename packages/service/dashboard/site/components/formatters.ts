import prettyMs from "pretty-ms";

const TWO_DAYS_MS = 48 * 3_600_000;
const integerFormat = new Intl.NumberFormat("en");
const TIME_OPTIONS = { hour: "2-digit", minute: "2-digit", second: "2-digit" } as const;
const timeFormat = new Intl.DateTimeFormat("en-GB", TIME_OPTIONS);
const dateFormat = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", year: "numeric" });
export const dateTimeFormat: Intl.DateTimeFormat = new Intl.DateTimeFormat("en-GB", {
  day: "numeric",
  month: "short",
  ...TIME_OPTIONS,
});

export const TIME_ZONE: string = new Intl.DateTimeFormat().resolvedOptions().timeZone;

export function formatCount(count: number): string {
  return integerFormat.format(count);
}

/** Formats a duration. Examples: 850 ms, 4.2 s, 38 s, 4 min, 4 min 3 s, 2 h 5 min, 3 d 4 h. */
export function formatDuration(durationMs: number): string {
  const text = prettyMs(Math.max(0, Math.round(durationMs)), {
    unitCount: 2,
    secondsDecimalDigits: durationMs < 10_000 ? 1 : 0,
    // For a daily job, `47 h` says more than `1 d`.
    hideYearAndDays: durationMs < TWO_DAYS_MS,
    hideYear: true,
  });
  // Match the units in the dashboard's labels.
  return text.replace(/[a-z]+/g, (unit) => (unit === "m" ? " min" : ` ${unit}`));
}

/** Rounds down to whole seconds, for timers that count up. */
export function formatAge(durationMs: number): string {
  return durationMs < 1000 ? "0 s" : formatDuration(Math.floor(durationMs / 1000) * 1000);
}

/** Like `formatAge`, for countdowns. */
export function formatTimeLeft(durationMs: number): string {
  return durationMs <= 0 ? "expiring" : formatAge(Math.ceil(durationMs / 1000) * 1000);
}

export function formatPercent(ratio: number): string {
  const percent = ratio * 100;
  return `${percent > 0 && percent < 10 ? percent.toFixed(1) : Math.round(percent)}%`;
}

/** The time of day, with the date unless it is today. Seconds are omitted for whole minutes. */
export function formatTime(timestamp: number): string {
  const isToday = dateFormat.format(timestamp) === dateFormat.format(Date.now());
  return (isToday ? timeFormat : dateTimeFormat).format(timestamp).replace(/:00$/, "");
}

export function formatDate(timestamp: number): string {
  return dateFormat.format(timestamp);
}

export function formatDateAndTime(timestamp: number): string {
  return `${formatDate(timestamp)}, ${timeFormat.format(timestamp)}`;
}

export function pluralize(count: number, singular: string, pluralForm = `${singular}s`): string {
  return `${formatCount(count)} ${count === 1 ? singular : pluralForm}`;
}

/**
 * Matches invisible characters, including fillers that look like spaces. Untrusted clients could hide these in a
 * string, so the dashboard displays their code points.
 */
const INVISIBLE_CHARACTER = new RegExp(
  `(${[
    // Joiners within an emoji are allowed, since they change its appearance.
    "(?!(?<=\\p{Extended_Pictographic}\\ufe0f?)\\u200d\\p{Extended_Pictographic})[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}\\p{Co}\\p{Cn}]",
    "[\\u034f\\u115f\\u1160\\u2800\\u3164\\uffa0]",
    "(?! )\\p{Zs}",
  ].join("|")})`,
  "u",
);

/**
 * Splits a string at invisible characters. The parts at even indexes are ordinary text. Each part at an odd index is
 * the code point of one invisible character.
 */
export function splitAtInvisible(text: string): string[] {
  // Spaces are invisible only at either end. Checking that for each space would take quadratic time.
  const [, leading = "", middle = "", trailing = ""] = /^( *)(.*[^ ])?( *)/s.exec(text) ?? [];
  return [
    ...[...leading].flatMap((space) => ["", space]),
    ...middle.split(INVISIBLE_CHARACTER),
    ...[...trailing].flatMap((space) => [space, ""]),
  ].map((part, index) => (index % 2 === 0 ? part : formatCodePoint(part)));
}

/** Like `splitAtInvisible`, for plain-text contexts such as titles. */
export function escapeInvisible(text: string): string {
  return splitAtInvisible(text)
    .map((part, index) => (index % 2 === 0 ? part : `\u2039${part}\u203a`))
    .join("");
}

function formatCodePoint(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
}
