import { stemmer } from "stemmer";

const STOP_WORDS = new Set(
  "a an and are as at be by can do does for from how i if in is it my of on or the this to what when why with".split(
    " ",
  ),
);

declare global {
  /** Returns the form of a word that's indexed and searched, or `null` to ignore the word. */
  var toSearchTerm: (word: string) => string | null;
}

/**
 * Call this in both the build and the browser. VitePress sends the search options to the browser as source text, so they
 * can't import anything and have to use a global instead.
 */
export function defineSearchTerms(): void {
  globalThis.toSearchTerm = (word) => (STOP_WORDS.has(word.toLowerCase()) ? null : stemmer(word));
}
