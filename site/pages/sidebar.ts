import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { DefaultTheme } from "vitepress";
import { pageOf, ROOT } from "./folders.ts";
import { manualFiles } from "./manual.ts";

type Item = DefaultTheme.SidebarItem;

const CONTENTS = "docs/README.md";
const MAINTAINERS = "docs/maintainers/README.md";
const REFERENCE = "docs/reference/README.md";
/** Matches a heading, or a list item's indentation and link or text. */
const LINE = /^## (?<heading>.+)|^(?<indent> *)- (?:\[(?<label>.+?)\]\((?<path>.+?)\)|(?<group>.+))/gm;

/**
 * Builds the sidebar from the headings and lists in `docs/README.md`, followed by the maintainer pages.
 *
 * @throws Error if a manual page isn't listed there.
 */
export function readSidebar(): Item[] {
  const sidebar: Item[] = [];
  const unlisted = new Set(manualFiles().filter((file) => file !== CONTENTS));
  /** The latest item at each depth. */
  const parents: Item[] = [{ items: sidebar }];
  for (const { groups = {} } of readFileSync(join(ROOT, CONTENTS), "utf8").matchAll(LINE)) {
    const { heading, indent = "", label, path, group } = groups;
    const file = path && posix.join("docs", path);
    const item: Item = { text: (heading ?? label ?? group ?? "").replaceAll("`", "") };
    if (file) {
      item.link = `/${pageOf(file)}`;
      unlisted.delete(file);
    }
    if (file === REFERENCE) Object.assign(item, { collapsed: true, items: generatedPages(unlisted) });
    const depth = heading ? 1 : 2 + indent.length / 2;
    const parent = parents[depth - 1];
    if (!parent) throw new Error(`${CONTENTS}: indent "${item.text}" by two spaces below its parent.`);
    parent.items ??= [];
    parent.items.push(item);
    parent.collapsed = depth > 2;
    parents.splice(depth, Infinity, item);
  }
  sidebar.push({ text: "Project", collapsed: false, items: [maintainerPages(unlisted)] });
  if (unlisted.size > 0)
    throw new Error(
      `Add these pages to ${CONTENTS} or ${MAINTAINERS}, which are the site's sidebar:\n${[...unlisted].join("\n")}`,
    );
  return sidebar;
}

/** Gives the reference a sidebar without the guides, so "next page" links stay within the reference. */
export function withOwnReference(sidebar: Item[]): DefaultTheme.SidebarMulti {
  const link = `/${pageOf(REFERENCE)}`;
  const reference = sidebar.filter(({ items = [] }) => items.some((item) => item.link === link));
  return { [`${posix.dirname(link)}/`]: reference, "/": sidebar };
}

/** The pages listed in the reference index. Those under "Advanced" are collapsed. */
function generatedPages(unlisted: Set<string>): Item[] {
  const [usual = [], advanced = []] = readFileSync(join(ROOT, REFERENCE), "utf8")
    .split(/^## Advanced$/m)
    .map((part) => listedPages(REFERENCE, part, unlisted));
  return [...usual, { text: "Advanced", collapsed: true, items: advanced }];
}

/** The package omits these pages, so the manual's contents can't link to them. */
function maintainerPages(unlisted: Set<string>): Item {
  unlisted.delete(MAINTAINERS);
  const items = listedPages(MAINTAINERS, readFileSync(join(ROOT, MAINTAINERS), "utf8"), unlisted);
  return { text: "Maintainer documentation", link: `/${pageOf(MAINTAINERS)}`, collapsed: true, items };
}

/** Returns the links that start the list items in a part of an index page, and removes them from `unlisted`. */
function listedPages(index: string, markdown: string, unlisted: Set<string>): Item[] {
  return [...markdown.matchAll(/^- \[(.+?)\]\((.+?)\)/gm)].map(([, text = "", path = ""]) => {
    const file = posix.join(posix.dirname(index), path);
    unlisted.delete(file);
    return { text, link: `/${pageOf(file)}` };
  });
}
