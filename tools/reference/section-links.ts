import type { Section } from "./page-outline.ts";
import type { Topic } from "./page-topics.ts";

/** Returns the anchor that GitHub and the site generate for a heading. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}_\- ]/gu, "")
    .replaceAll(" ", "-");
}

/** Gives each section an anchor that's unique on its page, so adding a name doesn't change existing links. */
export function createLinks(sections: readonly Section[]) {
  const headings = new Map<Section, string>();
  const sectionsByAddress = new Map<string, Section>();
  for (const section of sections) {
    const { name, entry, topic } = section;
    const addressOf = (heading: string) => `${topic.file}#${anchorOf(heading)}`;
    const isOtherEntry = entry && sectionsByAddress.get(addressOf(name))?.entry !== entry;
    const candidates = [`\`${name}\``, isOtherEntry ? `\`${name}\` of \`${entry}\`` : `\`${name}\` (type)`];
    const heading = candidates.find(
      (candidate) =>
        !sectionsByAddress.has(addressOf(candidate)) && anchorOf(candidate) !== anchorOf(topic.title),
    );
    if (!heading) throw new Error(`The page ${topic.file} has too many things that are called ${name}.`);
    sectionsByAddress.set(addressOf(heading), section);
    headings.set(section, heading);
  }

  const headingOf = (section: Section) => headings.get(section) as string;

  function link(to: Section, from: Topic | undefined, label = to.name): string {
    return `[\`${label}\`](${to.topic === from ? "" : `${to.topic.file}.md`}#${anchorOf(headingOf(to))})`;
  }

  /** Resolves each `{@link}`, preferring targets on the same page. Nonpublic names become plain code. */
  function resolve(text: string, from: Topic | undefined): string {
    return text.replace(/\{@link\s+([\w.]+)\s*\}/g, (_, name: string) => {
      const matches = [name, name.split(".")[0]].flatMap((targetName) =>
        sections.filter((to) => to.name === targetName),
      );
      const to = matches.find(({ topic }) => topic === from) ?? matches[0];
      return to ? link(to, from, name) : `\`${name}\``;
    });
  }

  return { headingOf, link, resolve };
}
