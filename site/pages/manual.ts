import { existsSync, globSync, readFileSync, statSync } from "node:fs";
import { join, posix, sep } from "node:path";
import { pageOf, ROOT, SITE, writePage } from "./folders.ts";

// The pages are written for GitHub and for the package, where a link leads to a file. The site has no other files, so
// whatever a page links becomes a page too.

const IMAGE = /\.(png|svg|jpe?g|gif|webp)$/;
/** Code, which stays as it is, or a relative link with its text, path and anchor. */
const CODE_OR_LINK =
  /^ *(`{3,})[\s\S]*?^ *\1$|`[^`\n]*`|\[((?:`[^`]*`|[^\]`])*)\]\((?!\w+:)([^)\s#]+)(#[^)\s]+)?\)/gm;
/** Comments that hand the code below them to the tests. */
const TEST_MARK = /^<!-- (?:id:|test|app:|file:).*-->\n/gm;

/** The Markdown files of the manual, relative to the repository. */
export function manualFiles(): string[] {
  return globSync("docs/**/*.md", { cwd: ROOT }).map((file) => file.replaceAll(sep, "/"));
}

/** @throws Error for a link to a file that does not exist. */
export function writeManual(): void {
  // The loop also visits what is added on the way.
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

  /** Returns where a link leads on the site, or `undefined` for a folder. */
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
