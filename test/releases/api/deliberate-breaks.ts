/** A change that breaks the release's documented examples on purpose. */
export interface DeliberateBreak {
  /** Words from its step in the changelog's upgrade section. */
  readonly step: string;
  /** What that step tells users to do, as a search and replace in an example's code. */
  readonly edit: readonly [search: string | RegExp, replacement: string];
}

export const DELIBERATE_BREAKS: readonly DeliberateBreak[] = [];
