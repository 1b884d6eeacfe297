import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

export const ROOT = join(import.meta.dirname, "../..");
export const SITE = join(ROOT, "site");

/** VitePress's input: the manual with links rewritten for the site. */
export const PAGES = join(SITE, ".pages");

/** The API reference folder in `PAGES`. */
export const API = "reference/api";

/** Writes a file in `PAGES`, skipping unchanged files to avoid dev server reloads. */
export function writePage(path: string, content: string | Buffer): void {
  const file = join(PAGES, path);
  if (existsSync(file) && readFileSync(file).equals(Buffer.from(content))) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}

/** Maps a repository file to its page. The manual keeps its folders; other files go under `source`. */
export function pageOf(file: string): string {
  if (file === "README.md") return "index.md";
  if (file === "docs/README.md") return "contents.md";
  // The llms.txt plugin would move an `index.md` out of its folder, breaking its links.
  if (/^docs\/.*\.md$/.test(file)) return file.slice("docs/".length).replace(/README\.md$/, "overview.md");
  if (/^[^/]*\.md$/.test(file)) return file.toLowerCase();
  // VitePress treats brackets in paths as parameters, and links with extensions as downloads.
  return `source/${file.replace(/[^\w/-]+/g, "-")}.md`;
}
