/**
 * Matches the text that a template literal produces for a missing header or field, unless it's part of a longer word.
 */
const MISSING_VALUE = /(?<![\p{L}\p{N}])(null|undefined|NaN|\[object \w+\])(?![\p{L}\p{N}])/gu;

/**
 * A quick check for these strings usually avoids compiling `MISSING_VALUE`, which takes milliseconds of a Worker's CPU
 * time.
 */
const MARKERS = ["null", "undefined", "NaN", "[object "];

const EMAIL_ADDRESS = /[\w.+-]{1,64}@[a-zA-Z\d.]+/g;

/**
 * Returns the words, such as `undefined`, that suggest a key or scope was built from a missing value. No other part of
 * the text is returned.
 */
export function findMissingValues(text: string): string[] {
  if (!MARKERS.some((marker) => text.includes(marker))) return [];
  const matches = text.replace(EMAIL_ADDRESS, maskNullSurname).match(MISSING_VALUE) ?? [];
  return matches.map((match) => match.replace(/ \w+/, " …"));
}

/**
 * Masks "null" in an email address, because Null is also a surname (`john.null@example.com`). If "null" is the entire
 * local part or domain, it isn't masked and still counts as a missing value.
 */
function maskNullSurname(address: string): string {
  return /^null@|@null$/.test(address) ? address : address.replaceAll("null", "name");
}
