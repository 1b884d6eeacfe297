import { globSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { type InputOptions, type OutputChunk, rolldown } from "rolldown";
import { beforeAll, expect, it } from "vitest";
import {
  distPathOf,
  ENTRIES,
  ESM_ONLY,
  EXECUTABLE_EXTERNALS,
  EXECUTABLES,
  EXTERNAL_LIBRARIES,
  NODE_ONLY,
  PACKAGES,
  STANDALONE,
  sourcesOf,
} from "../../scripts/package/entries.ts";

// The build generates license notices with a plugin, so it misses any bundle built without that plugin. This test
// bundles the same sources independently and finds the libraries in the source maps.

const DIST = join(PACKAGES, "../dist");

const [list = "", ...sections] = readFileSync(join(DIST, "LICENCES.txt"), "utf8").split(/\n\n-{80}\n/);

/** Each bundled library's folder, keyed by name, version, and license. */
let bundled: Map<string, string>;

beforeAll(async () => {
  const inPackages = (sources: object) => Object.values(sources).map((source) => join(PACKAGES, source));
  const everywhere = sourcesOf(Object.keys(ENTRIES).filter((subpath) => !NODE_ONLY.has(subpath)));
  const folders = await Promise.all([
    librariesIn(inPackages({ ...everywhere, ...STANDALONE }), EXTERNAL_LIBRARIES),
    librariesIn(inPackages({ ...sourcesOf([...NODE_ONLY]), ...EXECUTABLES }), EXECUTABLE_EXTERNALS),
    librariesIn(scriptsOfPages(join(PACKAGES, "service/dashboard/site")), []),
  ]);
  bundled = new Map(folders.flat().map((folder) => [titleOf(folder), folder]));
});

it("LICENCES.txt lists exactly the bundled libraries and their versions", () => {
  expect(list.split("\n").slice(2)).toEqual([...bundled.keys()].sort());
});

it("LICENCES.txt includes each library's full license text, or a URL if it has no license file", () => {
  for (const [title, folder] of bundled) {
    const [file] = readdirSync(folder).filter((name) => /^(?:licen[cs]e|copying)/i.test(name));
    const expected = file ? readFileSync(join(folder, file), "utf8").trim() : "https://";
    const section = sections.find((text) => text.startsWith(`${title}\n`)) ?? "";
    expect(section, title).toContain(expected);
  }
});

it("every script in dist is reachable from an entry point that the license check covers", async () => {
  const modules = [
    ...Object.keys(ENTRIES).map(distPathOf),
    ...Object.keys({ ...EXECUTABLES, ...STANDALONE }),
  ];
  const commonJs = Object.keys(ENTRIES).filter((subpath) => !ESM_ONLY.has(subpath));
  const chunks = await bundle({
    input: [
      ...modules.map((name) => join(DIST, `${name}.js`)),
      ...commonJs.map((subpath) => join(DIST, `${distPathOf(subpath)}.cjs`)),
      ...scriptsOfPages(join(DIST, "site")),
    ],
    external: /^[@a-z]/,
    treeshake: false,
  });
  const reached = new Set(chunks.flatMap(({ moduleIds }) => moduleIds.map((id) => relative(DIST, id))));
  // The template is a copy of our own source.
  const scripts = globSync("**/*.{js,cjs,mjs}", { cwd: DIST, exclude: ["node_modules", "template"] });
  expect(scripts).toContain("index.js");
  expect(scripts.filter((file) => !reached.has(file))).toEqual([]);
});

/** Bundles these sources and returns the folders of the included libraries. */
async function librariesIn(input: string[], usersOwn: readonly string[]): Promise<string[]> {
  const chunks = await bundle({ input, external: usersOwn.map((name) => new RegExp(`^${name}(?:/|$)`)) });
  const sources = chunks.flatMap(({ map, fileName }) =>
    (map?.sources ?? []).map((source) => resolve(DIST, dirname(fileName), source ?? "")),
  );
  return [...new Set(sources.flatMap((path) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []))];
}

/** Bundles in memory. */
async function bundle(options: InputOptions): Promise<OutputChunk[]> {
  await using build = await rolldown({
    platform: "node",
    moduleTypes: { ".css": "empty", ".svg": "dataurl" },
    logLevel: "silent",
    ...options,
  });
  const { output } = await build.generate({ dir: DIST, sourcemap: true });
  return output.filter((file) => file.type === "chunk");
}

function scriptsOfPages(folder: string): string[] {
  const pages = globSync(join(folder, "*.html")).map((page) => readFileSync(page, "utf8"));
  return [...pages.join().matchAll(/<script [^>]*src="(.+?)"/g)].map(([, path = ""]) => join(folder, path));
}

function titleOf(folder: string): string {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return `${name} ${version} (${license})`;
}
