/** What a template makes of a missing header or field, between separators. */
const MISSING_VALUE = /(?<![\p{L}\p{N}])(null|undefined|NaN|\[object \w+\])(?![\p{L}\p{N}])/gu;

/** Most keys have none of these. That spares compiling the pattern, which takes milliseconds of a Worker's CPU time. */
const SIGNS = ["null", "undefined", "NaN", "[object "];

const MAIL_ADDRESS = /[\w.+-]{1,64}@[a-zA-Z\d.]+/g;

/** Returns the words that show that a key or a scope was made from a missing value. They quote nothing else of it. */
export function findMissingValues(text: string): string[] {
  if (!SIGNS.some((sign) => text.includes(sign))) return [];
  const words = text.replace(MAIL_ADDRESS, withoutSurname).match(MISSING_VALUE) ?? [];
  return words.map((word) => word.replace(/ \w+/, " …"));
}

/** Null is also a surname, as in `john.null@example.com`. It counts only if it is all of one side of the address. */
function withoutSurname(address: string): string {
  return /^null@|@null$/.test(address) ? address : address.replaceAll("null", "name");
}
