import { RELEASE } from "../release.ts";
import type { DeliberateBreak } from "./deliberate-breaks.ts";

/**
 * Edits the release's examples as a user who follows the changelog would.
 *
 * @throws Error if the changelog lacks a break's step, or if no example needs it.
 */
export function upgradeExamples<Example extends { readonly code: string }>(
  examples: readonly Example[],
  breaks: readonly DeliberateBreak[],
  changelog: string,
): readonly Example[] {
  const [, afterHeading = ""] = changelog.split(`# Upgrade from ${RELEASE}\n`);
  const [section = ""] = afterHeading.split(/^#{1,3} /m);
  return breaks.reduce((unedited, { step, edit }) => {
    if (!section.replace(/\s+/g, " ").includes(step))
      throw new Error(`"Upgrade from ${RELEASE}" in CHANGELOG.md has no step that says "${step}".`);
    const edited = unedited.map((example) => ({ ...example, code: example.code.replaceAll(...edit) }));
    if (edited.every(({ code }, i) => code === unedited[i]?.code))
      throw new Error(`No example needs the step "${step}". Remove it from deliberate-breaks.ts.`);
    return edited;
  }, examples);
}
