import { existsSync, globSync, readFileSync, statSync } from "node:fs";
import { join, posix, sep } from "node:path";
import { pageOf, ROOT, SITE, writePage } from "./folders.ts";

// The manual is written for GitHub and the package, where links point to files. The site only has pages, so every
// linked file becomes a page too.

const IMAGE = /\.(png|svg|jpe?g|gif|webp)$/;
/** Matches code (left unchanged) or a relative link's text, path, and anchor. */
const CODE_OR_LINK =
  /^ *(`{3,})[\s\S]*?^ *\1$|`[^`\n]*`|\[((?:`[^`]*`|[^\]`])*)\]\((?!\w+:)([^)\s#]+)(#[^)\s]+)?\)/gm;
/** HTML comments that mark code blocks for testing. */
const TEST_MARK = /^<!-- (?:id:|test|app:|file:).*-->\n/gm;

/** The manual's Markdown files, relative to the repository root. */
export function manualFiles(): string[] {
  return globSync("docs/**/*.md", { cwd: ROOT }).map((file) => file.replaceAll(sep, "/"));
}

/** @throws Error if a linked file doesn't exist. */
export function writeManual(): void {
  // The loop also visits files added during iteration.
  const files = new Set([...manualFiles(), "CHANGELOG.md"]);
  for (const file of files) {
    const text = readFileSync(join(ROOT, file), "utf8");
    writePage(pageOf(file), file.endsWith(".md") ? withSiteLinks(file, text) : sourcePage(file, text));
  }
  writePage("index.md", readFileSync(join(SITE, "front-page.md")));
  writePage("public/icon.svg", readFileSync(join(SITE, "icon.svg")));

  function withSiteLinks(file: string, text: string): string {
    const from = posix.dirname(pageOf(file));
    const linked = text.replace(CODE_OR_LINK, (whole, _fence, label: string, path?: string, anchor = "") => {
      if (path === undefined) return whole;
      const target = posix.join(posix.dirname(file), decodeURIComponent(path));
      const page = destination(file, target);
      return page ? `[${label}](./${posix.relative(from, page)}${anchor})` : label;
    });
    return linked.replace(TEST_MARK, "");
  }

  /** Returns a link's site path, or `undefined` for a folder. */
  function destination(file: string, target: string): string | undefined {
    const path = join(ROOT, target);
    if (!existsSync(path)) throw new Error(`${file} links ${target}, which does not exist.`);
    if (statSync(path).isDirectory()) return undefined;
    if (IMAGE.test(target)) {
      writePage(target, readFileSync(path));
      return target;
    }
    if (target !== "README.md") files.add(target);
    return pageOf(target);
  }
}

function sourcePage(file: string, code: string): string {
  const fence = "`".repeat(5);
  const language = posix.extname(file).slice(1);
  return `---\nsearch: false\naside: false\nprev: false\nnext: false\n---\n\n# \`${file}\`\n\n${fence}${language}\n${code.trimEnd()}\n${fence}\n`;
}
