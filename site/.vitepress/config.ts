import { join } from "node:path";
import { env } from "node:process";
import { type DefaultTheme, defineConfig, type MarkdownRenderer } from "vitepress";
import llms from "vitepress-plugin-llms";
import manifest from "../../package.json" with { type: "json" };
import { ENTRIES } from "../../scripts/package/entries.ts";
import { API, PAGES, ROOT } from "../pages/folders.ts";
import { readSidebar, withOwnReference } from "../pages/sidebar.ts";
import { defineSearchTerms } from "./theme/search-terms.ts";

// The workflow `site` sets both variables. Without them the site is at the root of its host, and links no repository.
const base = `${env.SITE_PATH ?? ""}/`.replace(/\/+$/, "/");
const repository = env.SITE_REPOSITORY;
const sidebar = readSidebar();
defineSearchTerms();

/** Pages that a newcomer who searches should not find first. */
const RARELY_NEEDED = [
  "source/",
  "maintainers/",
  ...["deprecated", "extending", "simulation"].map((page) => `${API}/${page}`),
];

export default defineConfig({
  title: "Holdfast",
  description: manifest.description,
  base,
  srcDir: PAGES,
  outDir: "dist",
  cacheDir: "node_modules/.cache/vitepress",
  // Otherwise each page repeats the sidebar and the list of all pages.
  metaChunk: true,
  head: [["link", { rel: "icon", href: `${base}icon.svg` }]],
  markdown: {
    languageAlias: { mjs: "js", cron: "shellscript" },
    // The pages link the anchors that GitHub makes.
    anchor: {
      slugify: (text) =>
        text
          .toLowerCase()
          .replace(/[^\p{L}\p{M}\p{N}_\- ]/gu, "")
          .replaceAll(" ", "-"),
    },
    config: (markdown) => markdown.use(diagrams).use(literalCode),
  },
  themeConfig: {
    logo: "/icon.svg",
    nav: [
      { text: "Manual", link: "/contents" },
      { text: "Reference", link: "/reference/overview", activeMatch: "^/reference/" },
      { text: manifest.version, link: "/changelog" },
    ],
    sidebar: withOwnReference(sidebar),
    outline: [2, 3],
    ...(repository && { socialLinks: [{ icon: "github", link: repository }] }),
    footer: {
      message: `MIT license. For coding agents: <a href="${base}llms.txt" target="_self">llms.txt</a>`,
    },
    search: {
      provider: "local",
      options: {
        detailedView: true,
        _render: (source, page, markdown) =>
          RARELY_NEEDED.some((path) => page.relativePath.startsWith(path))
            ? ""
            : markdown.render(source, page),
        miniSearch: {
          options: { processTerm: (word) => globalThis.toSearchTerm(word) },
          // The reference repeats a word many times, and would come before the guide that explains it.
          searchOptions: { boostDocument: (id) => (id.includes("/reference/api/") ? 0.3 : 1) },
        },
      },
    },
  },
  vite: {
    plugins: [
      llms({ injectLLMHint: false, sidebar: sidebar.map(flattened), ignoreFilesPerOutput: outOfTheWay() }),
    ],
    // The lock on the front page runs the sources.
    resolve: {
      alias: Object.entries(ENTRIES).map(([subpath, source]) => ({
        find: new RegExp(`^holdfast${subpath.slice(1)}$`),
        replacement: join(ROOT, "packages", source),
      })),
    },
    esbuild: { target: "es2022" },
    server: { fs: { allow: [ROOT] } },
    optimizeDeps: { include: ["mermaid"] },
    // Mermaid and the search index are large, and are loaded only when they are needed.
    build: { target: "es2022", chunkSizeWarningLimit: 3000 },
  },
});

/** In `llms.txt`, the links of nested sections would lack the site's path. */
function flattened(section: DefaultTheme.SidebarItem): DefaultTheme.SidebarItem {
  const pagesOf = ({ items = [], ...item }: DefaultTheme.SidebarItem): DefaultTheme.SidebarItem[] => [
    ...(item.link ? [item] : []),
    ...items.flatMap(pagesOf),
  ];
  return { ...section, items: pagesOf(section) };
}

/** The pages that `llms.txt` and `llms-full.txt` leave out. */
function outOfTheWay() {
  const rare = RARELY_NEEDED.flatMap((path) => [`${path}*`, `${path.replace(/\/$/, "")}/**`]);
  return { llmsFullTxt: rare, llmsTxt: rare };
}

/** Hands each block of Mermaid to the component that draws it. */
function diagrams({ renderer: { rules } }: MarkdownRenderer): void {
  const { fence } = rules;
  rules.fence = (tokens, index, ...rest) => {
    const block = tokens[index];
    if (block?.info.trim() === "mermaid")
      return `<MermaidDiagram source="${encodeURIComponent(block.content)}" />`;
    return fence?.(tokens, index, ...rest) ?? "";
  };
}

/** Vue would evaluate `{{ … }}` in code within a sentence. */
function literalCode({ renderer: { rules }, utils }: MarkdownRenderer): void {
  rules.code_inline = (tokens, index) =>
    `<code v-pre>${utils.escapeHtml(tokens[index]?.content ?? "")}</code>`;
}
