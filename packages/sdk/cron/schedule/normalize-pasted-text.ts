const SURROUNDING_QUOTES =
  /^["'\u2018\u2019\u201C\u201D]+|(?<!["'\u2018\u2019\u201C\u201D])["'\u2018\u2019\u201C\u201D]+$/g;

/**
 * Undoes changes made by editors, shells, and spreadsheets. Strips quotes, byte-order marks, and line endings, and
 * converts dashes, full-width letters, and non-breaking spaces to plain characters.
 */
export function normalizeText(text: string): string {
  return text
    .normalize("NFKC")
    .trim()
    .replace(SURROUNDING_QUOTES, "")
    .replace(/[\u2010-\u2015\u2212]/g, "-")
    .replace(/\s+/g, " ")
    .trim();
}
