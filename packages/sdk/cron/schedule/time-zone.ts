import { invalid } from "../../core/errors.ts";
import { normalizeText } from "./normalize-pasted-text.ts";

/** IANA names that look like abbreviations but are unambiguous. */
const SHORT_IANA_NAMES = /^(utc|gmt|uct|zulu|cet|eet|met|wet|hst|prc|roc|rok|gb|nz|eire|iran|cuba)$/i;

/** Suggestions for abbreviations. Platforms read some of them differently: BST as Bangladesh, AST as Alaska. */
const ZONE_SUGGESTIONS: Readonly<Record<string, string>> = {
  AEST: "Australia/Sydney or Australia/Brisbane",
  AST: "America/Halifax or Asia/Riyadh",
  BST: "Europe/London",
  CDT: "America/Chicago",
  CEST: "Europe/Berlin",
  CST: "America/Chicago or Asia/Shanghai",
  EDT: "America/New_York",
  EST: "America/New_York, or Etc/GMT+5 for the same offset all year",
  IST: "Asia/Kolkata, Europe/Dublin or Asia/Jerusalem",
  JST: "Asia/Tokyo",
  MDT: "America/Denver",
  MST: "America/Denver or America/Phoenix",
  PDT: "America/Los_Angeles",
  PST: "America/Los_Angeles",
};

/** Far longer than any zone's name, even with pasted quotes and spaces. */
const MAX_ZONE_LENGTH = 256;

/** @throws HoldfastError `invalid-argument` for unknown zones and for abbreviations, which are ambiguous. */
export function checkZone(timeZone: unknown): string {
  if (timeZone === "UTC") return timeZone;
  const zone =
    typeof timeZone === "string" && timeZone.length <= MAX_ZONE_LENGTH ? normalizeText(timeZone) : "";
  if (/^[a-z]{2,4}$/i.test(zone) && !SHORT_IANA_NAMES.test(zone)) {
    const suggestion = ZONE_SUGGESTIONS[zone.toUpperCase()] ?? "a name such as Europe/Berlin";
    throw invalid(`timeZone ${zone} is an abbreviation, not an IANA time zone: use ${suggestion}.`);
  }
  try {
    new Intl.DateTimeFormat("en", { timeZone: zone });
  } catch {
    throw invalid("timeZone must be an IANA time zone, such as Europe/Berlin, or Etc/GMT-1 for UTC+1.");
  }
  return zone;
}
