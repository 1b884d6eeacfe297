import { invalid } from "../../core/errors.ts";
import { normalizeText } from "./normalize-pasted-text.ts";

const ISO_DATE = /^\d{4}-\d\d-\d\d$/;
/**
 * Common ISO 8601 variants: with or without separators, with `T` or a space, and with any precision and offset
 * notation, optionally followed by a zone name.
 */
const ISO_DATE_TIME =
  /^(\d{4})(-?)(\d\d)\2(\d\d)([T ]) ?(\d\d)(?::?(\d\d)(?::?(\d\d)(?:[.,](\d+))?)?)? ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?(?: UTC)?(?:\[[^\]]*\])*$/i;
/** The formats of `date -R`, `date -u`, HTTP and JavaScript's `String(date)`. */
const TEXTUAL_DATE_TIME =
  /^[a-z]{3},? (\d{1,2} [a-z]{3}|[a-z]{3} \d{1,2}) (\d{4} \d\d:\d\d(:\d\d)? (GMT|UTC|Z|GMT[+-]\d{4}|[+-]\d{4})( \(.*\))?|\d\d:\d\d:\d\d (GMT|UTC) \d{4})$/i;
/**
 * Matches strings that are meant as a time: only a date, a time, and an optional zone, like the output of the `date`
 * command. A string with an extra suffix, such as `2026-11-21T02:00:00Z/eu`, is an ID instead.
 */
const TIME_LIKE_PATTERN =
  /^([a-z]{2,9},? )?(\d{4}-[w\d]\d{0,2}(-\d{1,2})?|\d{1,2} [a-z]{3,9} \d{4}|[a-z]{3,9} \d{1,2}(,? \d{4})?),?[t ] ?\d{1,2}:\d\d(:\d\d([.,]\d+)?)?( ?[ap]\.?m\.?)?( ?([a-z]{1,5}|[+-]\d{1,2}(:?\d\d)?( [a-z]{1,5})?))?( \d{4})?[;,.]?$/i;
/** Handwritten and spreadsheet dates, which are ambiguous: 1/2/2026 could be January or February. */
const AMBIGUOUS_DATE_TIME = /^\d{1,4}[./]\d{1,2}[./]\d{1,4},? \d{1,2}:\d\d/;

/**
 * Parses a time into milliseconds since the epoch. Returns `undefined` if the string is an ID instead.
 *
 * @throws HoldfastError `invalid-argument` if the date doesn't exist, or the time is ambiguous or has no zone.
 */
export function parseTime(input: string): number | undefined {
  const text = normalizeText(input);
  // A date without a time is an ID, but it must still exist.
  if (ISO_DATE.test(text) && !isValidDate(text)) throw invalidTimeError(text);
  if (TEXTUAL_DATE_TIME.test(text)) return checkTimestamp(Date.parse(text), text);
  const isoMatch = ISO_DATE_TIME.exec(text);
  if (!isoMatch) {
    if (AMBIGUOUS_DATE_TIME.test(text))
      throw invalid(`occurrence ${text} is ambiguous: write it like 2026-11-21T02:00:00Z.`);
    if (TIME_LIKE_PATTERN.test(text))
      throw invalid(`occurrence ${text} has an unknown time format: write it like 2026-11-21T02:00:00Z.`);
    return undefined;
  }
  const [
    ,
    year,
    dateDash,
    month,
    day,
    dateTimeSeparator,
    hour,
    minute = "00",
    second = "00",
    fraction = "",
    zone,
  ] = isoMatch;
  // "20261121 02" is an ID.
  if (!dateDash && dateTimeSeparator === " ") return undefined;
  if (zone === undefined)
    throw invalid(`occurrence ${text} has no time zone: add Z for UTC, or an offset such as +01:00.`);
  const date = `${year}-${month}-${day}`;
  if (!isValidDate(date)) throw invalidTimeError(text);
  const millisecondDigits = fraction.slice(0, 3).padEnd(3, "0");
  const [, offsetHours, offsetMinutes = "00"] = /^([+-]\d\d):?(\d\d)?$/.exec(zone) ?? [];
  const offset = offsetHours === undefined ? "Z" : `${offsetHours}:${offsetMinutes}`;
  return checkTimestamp(
    Date.parse(`${date}T${hour}:${minute}:${second}.${millisecondDigits}${offset}`),
    text,
  );
}

function checkTimestamp(timestamp: number, text: string): number {
  if (Number.isNaN(timestamp) || timestamp < 0) throw invalidTimeError(text);
  return timestamp;
}

function invalidTimeError(text: string): Error {
  return invalid(
    `occurrence ${text} looks like a time, but isn't a valid date and time after 1970: write it like 2026-11-21T02:00:00Z.`,
  );
}

/** `Date` rolls some invalid dates into the next month. */
function isValidDate(date: string): boolean {
  return new Date(date).toJSON()?.startsWith(date) ?? false;
}
