/** What a template makes of a missing header or field, between separators. */
const MISSING_VALUE = /(?<![\p{L}\p{N}])(null|undefined|NaN|\[object \w+\])(?![\p{L}\p{N}])/gu;

const MAIL_ADDRESS = /[\w.+-]{1,64}@[a-zA-Z\d.]+/g;

/** Returns the words that show that a key or a scope was made from a missing value. They quote nothing else of it. */
export function findMissingValues(text: string): string[] {
  const words = text.replace(MAIL_ADDRESS, withoutSurname).match(MISSING_VALUE) ?? [];
  return words.map((word) => word.replace(/ \w+/, " …"));
}

/** Null is also a surname, as in `john.null@example.com`. It counts only if it is all of one side of the address. */
function withoutSurname(address: string): string {
  return /^null@|@null$/.test(address) ? address : address.replaceAll("null", "name");
}
