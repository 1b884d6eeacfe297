import { readFileSync } from "node:fs";

/** Formats an aligned Markdown table with one text column followed by numeric columns. */
export function markdownTable(head: readonly string[], body: readonly (readonly string[])[]): string {
  const column = (i: number) => [head[i] ?? "", ...body.map((cells) => cells[i] ?? "")];
  const widths = head.map((_, i) => Math.max(3, ...column(i).map((text) => text.length)));
  const pad = (text: string, i: number) =>
    i === 0 ? text.padEnd(widths[i] ?? 0) : text.padStart(widths[i] ?? 0);
  const line = (cells: readonly string[]) => `| ${head.map((_, i) => pad(cells[i] ?? "", i)).join(" | ")} |`;
  const separator = widths.map((width, i) => (i === 0 ? "-".repeat(width + 2) : `${"-".repeat(width + 1)}:`));
  return [line(head), `|${separator.join("|")}|`, ...body.map(line)].join("\n");
}

/**
 * Replaces the text between `<!-- bench: NAME -->` and `<!-- /bench -->`. Sections without new results are unchanged.
 */
export function withResults(page: string, results: Readonly<Record<string, string>>): string {
  return page.replace(/(<!-- bench: ([\w-]+) -->\n)[\s\S]*?(<!-- \/bench -->)/g, (match, begin, name, end) =>
    Object.hasOwn(results, name) ? `${begin}\n${withoutPadding(results[name] ?? "")}\n\n${end}` : match,
  );
}

/** Alignment helps in a terminal, but pages are rendered, and they count toward the package's size. */
export function withoutPadding(markdown: string): string {
  return markdown.replace(/^\|.*/gm, (row) => row.replace(/ {2,}/g, " ").replace(/-{4,}/g, "---"));
}

/** Returns a document's code blocks in `language` so tests can run them. Throws if there are none. */
export function readCodeBlocks(document: string, language: string): string[] {
  const markdown = readFileSync(new URL(`../../docs/${document}`, import.meta.url), "utf8");
  const blocks = [...markdown.matchAll(/^```(\w+)\n(.*?)^```$/gms)];
  const snippets = blocks
    .filter(([, blockLanguage]) => blockLanguage === language)
    .map(([, , code = ""]) => code);
  if (snippets.length === 0) throw new Error(`docs/${document} shows no ${language}`);
  return snippets;
}
