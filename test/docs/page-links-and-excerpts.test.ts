import { existsSync, globSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname, join, normalize } from "node:path";
import { describe, expect, it } from "vitest";
import { INSTALL_PAGES, withInstallFromNpm } from "../../scripts/package/adapt-docs-for-npm.mjs";
import { blocksOf, examplesOf } from "./markdown-code-blocks.ts";

const ROOT = join(import.meta.dirname, "../..");
const CODE = /^ *(`{3,})[\s\S]*?^ *\1$|`[^`\n]*`/gm;
const LINK = /\]\((?!\w+:)([^)\s#]*)(?:#([^)\s]+))?\)/g;

const pages = globSync(
  [
    "*.md",
    "docs/**/*.md",
    "{packages,apps}/*/README.md",
    "examples/*/README.md",
    "examples/*/src/**/*.md",
    ".changeset/*.md",
  ],
  {
    cwd: ROOT,
  },
);

/** Returns the anchors GitHub generates for a page's headings. */
async function anchorsOf(page: string): Promise<Set<string>> {
  const text = (await readFile(join(ROOT, page), "utf8")).replace(/^ *(`{3,})[\s\S]*?^ *\1$/gm, "");
  const anchors = new Set<string>();
  for (const [, heading = ""] of text.matchAll(/^#+ (.+)$/gm)) {
    const anchor = heading
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{N}_\- ]/gu, "")
      .replaceAll(" ", "-");
    let unused = anchor;
    for (let i = 1; anchors.has(unused); i++) unused = `${anchor}-${i}`;
    anchors.add(unused);
  }
  return anchors;
}

it.each(pages)("every link in %s leads to an existing file and heading", async (page) => {
  const text = (await readFile(join(ROOT, page), "utf8")).replace(CODE, "");
  const broken: string[] = [];
  for (const [link, path = "", anchor] of text.matchAll(LINK)) {
    const target = path === "" ? page : normalize(join(dirname(page), decodeURIComponent(path)));
    const exists = existsSync(join(ROOT, target));
    const found = exists && (anchor === undefined || (await anchorsOf(target)).has(anchor));
    if (!found) broken.push(link.slice(1));
  }
  expect(broken).toEqual([]);
});

const read = (file: string) => readFileSync(join(ROOT, file), "utf8");

it("every GitHub Actions sample sets up a supported Node version before its first command", () => {
  const [required] = /\d+/.exec(JSON.parse(read("package.json")).engines.node) ?? [];
  const jobs = pages.flatMap((page) => read(page).match(/^ +runs-on:.*?^ +- run:/gms) ?? []);
  expect(jobs).not.toEqual([]);
  for (const job of jobs)
    expect(job).toMatch(new RegExp(`actions/setup-node@.*node-version: ${required}$`, "ms"));
});

it("no page tells readers to install the package from a placeholder URL, or from npm before it's published", () => {
  const isPublished = !read("README.md").includes("<!-- until published -->");
  const wrong = isPublished ? /<URL/ : /(?:install|add) holdfast(?!@file)|<URL/;
  expect(pages.filter((page) => wrong.test(read(page)))).toEqual([]);
});

it("no published page says that the package isn't on npm, or names one version's tarball", () => {
  const published = (page: string) =>
    INSTALL_PAGES.includes(page) ? withInstallFromNpm(read(page)) : read(page);
  const outdated = /until published|on npm yet|\.\.\/holdfast\b|holdfast-\d\S*\.tgz/;
  expect(pages.filter((page) => outdated.test(published(page)))).toEqual([]);
});

it("no page has an empty benchmark results block", () => {
  const empty = pages.flatMap((page) =>
    [...read(page).matchAll(/<!-- bench: (\S+) -->\s*<!-- \/bench -->/g)].map(
      ([, name]) => `${page}: ${name}`,
    ),
  );
  expect(empty).toEqual([]);
});

/** These pages mention source paths in code font, which the link test doesn't check. */
const namingSources = ["benchmarks", "glossary", "quorum-tokens", "recipes", "simulation", "testing"].map(
  (page) => `docs/maintainers/${page}.md`,
);

it.each(["CONTRIBUTING.md", "RELEASING.md", "ARCHITECTURE.md", ...namingSources])(
  "every repository path mentioned in %s exists",
  (page) => {
    const paths = read(page).match(/(?<=`)(?:packages|test|tools|docs|apps|scripts)\/[\w./-]+(?=`)/g) ?? [];
    expect(paths).not.toEqual([]);
    expect(paths.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
  },
);

it("the changelog has a section for the version in package.json", () => {
  expect(read("CHANGELOG.md")).toContain(`\n## ${JSON.parse(read("package.json")).version}\n`);
});

const published = globSync(["package.json", "packages/*/package.json"], { cwd: ROOT })
  .map((file) => JSON.parse(read(file)) as { name: string; private?: boolean })
  .filter((manifest) => !manifest.private)
  .map(({ name }) => name);

it("changesets list only published packages", () => {
  const named = globSync(".changeset/*.md", { cwd: ROOT }).flatMap((file) =>
    [...read(file).matchAll(/^"(.+)": (?:major|minor|patch)$/gm)].map(([, name]) => ({ file, name })),
  );
  expect(named.filter(({ name }) => !published.includes(name ?? ""))).toEqual([]);
});

const platforms = globSync("docs/{start/platforms,guides/cron}/*.md", { cwd: ROOT });
const excerpts = [...platforms, "docs/guides/one-editor.md"].flatMap((page) =>
  blocksOf("file", page, read(page)),
);

describe("docs/start/platforms and docs/guides/cron", () => {
  it.each(excerpts)("the excerpt of $note in $document matches the source file", ({ note, code }) => {
    const source = read(note);
    const atAnyDepth = Array.from({ length: 9 }, (_, depth) => code.replace(/^(?=.)/gm, "  ".repeat(depth)));
    expect(
      atAnyDepth.some((excerpt) => source.includes(excerpt)),
      code,
    ).toBe(true);
  });

  it("the pages link to every source file of the example apps", () => {
    const sources = globSync(["examples/*/{src,app}/**/*.ts", "examples/*/{main,server,cron}.ts"], {
      cwd: ROOT,
      exclude: ["examples/recipes/**"],
    });
    expect(platforms.flatMap((page) => examplesOf(read(page))).sort()).toEqual(sources.sort());
  });
});

it("a guide links to every recipe's folder or one of its files", () => {
  const guides = globSync("docs/**/*.md", { cwd: ROOT }).map(read).join("");
  const recipes = globSync("examples/recipes/src/*", { cwd: ROOT });
  expect(recipes).not.toEqual([]);
  expect(recipes.filter((folder) => !guides.includes(`../${folder}`))).toEqual([]);
});

describe("blocksOf", () => {
  it("returns each code block that directly follows a marker comment", () => {
    const markdown =
      "text\n\n<!-- test -->\n```ts\na;\n\nb;\n```\n\n```ts\nnot marked\n```\n\n<!-- test prints: 3 of 4 -->\n```sh\nc\n```\n";
    expect(blocksOf("test", "x.md", markdown)).toEqual([
      { document: "x.md", line: 5, note: "", language: "ts", code: "a;\n\nb;\n" },
      { document: "x.md", line: 16, note: "3 of 4", language: "sh", code: "c\n" },
    ]);
  });

  it.each([
    ["a blank line before the code block", "<!-- test -->\n\n```ts\nx\n```\n"],
    ["a code block in a language that can't be run", "<!-- test -->\n```json\n{}\n```\n"],
    ["no code block", "<!-- test -->\ntext\n"],
    ["a misspelled keyword", "<!-- test print: 3 -->\n```ts\nx\n```\n"],
  ])("throws if a marker comment has %s", (_mistake, markdown) => {
    expect(() => blocksOf("test", "x.md", markdown)).toThrow(/^x\.md: /);
  });
});
