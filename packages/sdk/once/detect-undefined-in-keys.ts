import { invalid } from "../core/errors.ts";

/**
 * Matches the text that a template literal produces for a missing value. `undefined` counts at the end of any part, as
 * in `user-undefined`. Real names often contain `null`, as in `dev_null`, so it must be a whole part.
 */
const MISSING_VALUE_PATTERN = /\[object [\w ]+\]|undefined(?=$|[:/|@#,;&?])|(?<=^|[:/])null(?=$|[:/])/;

/**
 * Returns the word, such as `undefined`, that shows a key, scope, or job name was built from a missing value. No other
 * part of the text is returned.
 */
export function findMissingValue(text: string): string | undefined {
  return MISSING_VALUE_PATTERN.exec(text)?.[0].replace(/ .+/, " …]");
}

/** @throws HoldfastError `invalid-argument` if the text was built from a missing value. */
export function rejectMissingValue(label: string, text: string): string {
  const missingValue = findMissingValue(text);
  if (missingValue === undefined) return text;
  throw invalid(
    `${label} contains "${missingValue}", probably from a missing header or field, so unrelated calls would share ` +
      'it. Check the value first. If it\'s optional, give it a default, as in cursor ?? "none".',
  );
}
