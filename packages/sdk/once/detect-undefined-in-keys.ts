/**
 * Matches the text that a template literal produces for a missing header or field, unless it's part of a longer word.
 */
const MISSING_VALUE_PATTERN = /(?<![\p{L}\p{N}])(null|undefined|NaN|\[object \w+\])(?![\p{L}\p{N}])/gu;

/**
 * A quick check for these strings usually avoids compiling `MISSING_VALUE_PATTERN`, which takes milliseconds of a
 * Worker's CPU time.
 */
const MISSING_VALUE_MARKERS = ["null", "undefined", "NaN", "[object "];

const EMAIL_PATTERN = /[\w.+-]{1,64}@[a-zA-Z\d.]+/g;

/**
 * Returns the words, such as `undefined`, that suggest a key or scope was built from a missing value. No other part of
 * the text is returned.
 */
export function findMissingValues(text: string): string[] {
  if (!MISSING_VALUE_MARKERS.some((marker) => text.includes(marker))) return [];
  const matches = text.replace(EMAIL_PATTERN, maskNullSurname).match(MISSING_VALUE_PATTERN) ?? [];
  return matches.map((match) => match.replace(/ \w+/, " …"));
}

/**
 * Masks "null" in an email address, because Null is also a surname (`john.null@example.com`). If "null" is the entire
 * local part or domain, it isn't masked and still counts as a missing value.
 */
function maskNullSurname(address: string): string {
  return /^null@|@null$/.test(address) ? address : address.replaceAll("null", "name");
}
