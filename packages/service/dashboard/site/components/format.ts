const integers = new Intl.NumberFormat("en");
const TIME = { hour: "2-digit", minute: "2-digit", second: "2-digit" } as const;
const times = new Intl.DateTimeFormat("en-GB", TIME);
const days = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", year: "numeric" });
export const daysAndTimes: Intl.DateTimeFormat = new Intl.DateTimeFormat("en-GB", {
  day: "numeric",
  month: "short",
  ...TIME,
});

export const ZONE: string = new Intl.DateTimeFormat().resolvedOptions().timeZone;

export function count(value: number): string {
  return integers.format(value);
}

/** Formats a duration. Examples: 850 ms, 4.2 s, 38 s, 4 min, 4 min 03 s, 2 h 05 min, 3 d 4 h. */
export function duration(ms: number): string {
  if (ms < 1000) return `${Math.max(0, Math.round(ms))} ms`;
  if (ms < 10_000) return `${Math.floor(ms / 100) / 10} s`;
  const seconds = Math.floor(ms / 1000);
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min${rest(pad(seconds % 60), "s")}`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return `${hours} h${rest(pad(minutes % 60), "min")}`;
  return `${integers.format(Math.floor(hours / 24))} d${rest(String(hours % 24), "h")}`;
}

/** Rounds down to whole seconds, for timers that count up. */
export function age(ms: number): string {
  return ms < 1000 ? "0 s" : duration(Math.floor(ms / 1000) * 1000);
}

/** Like `age`, for countdowns. */
export function left(ms: number): string {
  return ms <= 0 ? "expiring" : age(Math.ceil(ms / 1000) * 1000);
}

export function percent(share: number): string {
  const value = share * 100;
  return `${value > 0 && value < 10 ? value.toFixed(1) : Math.round(value)}%`;
}

/** The time of day, with the date unless it is today. Seconds are omitted for whole minutes. */
export function time(moment: number): string {
  const isToday = days.format(moment) === days.format(Date.now());
  return (isToday ? times : daysAndTimes).format(moment).replace(/:00$/, "");
}

export function day(moment: number): string {
  return days.format(moment);
}

export function plural(many: number, one: string, several = `${one}s`): string {
  return `${count(many)} ${many === 1 ? one : several}`;
}

function rest(value: string, unit: string): string {
  return Number(value) === 0 ? "" : ` ${value} ${unit}`;
}

function pad(value: number): string {
  return String(value).padStart(2, "0");
}

/**
 * Matches invisible characters, including fillers that look like spaces. Untrusted clients could hide these in a
 * string, so the dashboard displays their code points.
 */
const SHAPELESS = new RegExp(
  `(${[
    // Joiners within an emoji are allowed, since they change its appearance.
    "(?!(?<=\\p{Extended_Pictographic}\\ufe0f?)\\u200d\\p{Extended_Pictographic})[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}\\p{Co}\\p{Cn}]",
    "[\\u034f\\u115f\\u1160\\u2800\\u3164\\uffa0]",
    "(?! )\\p{Zs}",
    "(?<=^ *) ",
    " (?= *$)",
  ].join("|")})`,
  "u",
);

/**
 * Splits a string at invisible characters. The parts at even indexes are ordinary text. Each part at an odd index is
 * the code point of one invisible character.
 */
export function shaped(value: string): string[] {
  return value.split(SHAPELESS).map((part, index) => (index % 2 === 0 ? part : codePoint(part)));
}

/** Like `shaped`, for plain-text contexts such as titles. */
export function plain(value: string): string {
  return shaped(value)
    .map((part, index) => (index % 2 === 0 ? part : `\u2039${part}\u203a`))
    .join("");
}

function codePoint(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
}
