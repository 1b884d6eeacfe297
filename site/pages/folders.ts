import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));
export const SITE = join(ROOT, "site");

/** What VitePress reads: the manual with the links that the site needs. */
export const PAGES = join(SITE, ".pages");

/** The reference's folder in `PAGES`. */
export const API = "reference/api";

/** Writes a file in `PAGES`. One that has not changed is left alone, since the server would load it again. */
export function writePage(path: string, content: string | Buffer): void {
  const file = join(PAGES, path);
  if (existsSync(file) && readFileSync(file).equals(Buffer.from(content))) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}

/** The page of a file of the repository. The manual keeps its folders; other files are shown below `source`. */
export function pageOf(file: string): string {
  if (file === "README.md") return "index.md";
  if (file === "docs/README.md") return "contents.md";
  // Not `index.md`: the plugin for llms.txt would move that out of its folder, and break its links.
  if (/^docs\/.*\.md$/.test(file)) return file.slice("docs/".length).replace(/README\.md$/, "overview.md");
  if (/^[^/]*\.md$/.test(file)) return file.toLowerCase();
  // VitePress takes brackets in a path for parameters, and a link with an extension for a download.
  return `source/${file.replace(/[^\w/-]+/g, "-")}.md`;
}
