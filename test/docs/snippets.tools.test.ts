import { globSync } from "node:fs";
import { mkdir, mkdtemp, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installedPath, installPackage } from "../support/install-package.ts";
import { type Block, blocksOf, examplesOf, librariesOf } from "./markdown-code-blocks.ts";
import { CLOUDFLARE_PLUGIN, RUNNERS } from "./sample-app-test-runners.ts";
import { snippetFileName, useSnippetRunner } from "./snippet-runner.ts";

// Compiles each page's code and linked examples, and runs its snippets. Each page gets a fresh folder with the packed
// package and the libraries it tells readers to install.

const ROOT = join(import.meta.dirname, "../..");
const reader = useSnippetRunner();

/** The Deno, Netlify, and Supabase apps are type-checked in their own projects, in `test/package/install`. */
const COMPILED_FOLDERS: readonly string[] = ["examples", "vitest", "gateway", "first", "recipes"];

/** Without such a file or a TypeScript snippet, a page's type check would pass whatever the page says. */
function isCompiled(path: string): boolean {
  return /\.[cm]?tsx?$/.test(path) && COMPILED_FOLDERS.some((folder) => path.startsWith(`${folder}/`));
}

const documents = await Promise.all(
  ["README.md", "site/front-page.md", ...globSync("docs/**/*.md", { cwd: ROOT }).sort()].map(
    async (document) => {
      const text = await readFile(`${ROOT}/${document}`, "utf8");
      const files = new Map(blocksOf("app", document, text).map(({ note, code }) => [note, code]));
      for (const path of examplesOf(text)) files.set(path, await readFile(`${ROOT}/${path}`, "utf8"));
      return { document, snippets: blocksOf("test", document, text), files, libraries: librariesOf(text) };
    },
  ),
);
const marked = documents.filter(({ snippets, files }) => snippets.length + files.size > 0);

describe("code snippets in the docs", { timeout: 60_000 }, () => {
  it("are found in README.md", () => {
    expect(marked.map(({ document }) => document)).toContain("README.md");
  });

  describe.each(marked)("$document", ({ snippets, files, libraries }) => {
    let folder: string;
    beforeAll(async () => {
      folder = await folderOf(snippets, files, libraries);
      // Snippets on the same page share data, as they would for a reader.
      await reader.startPage(folder);
    });
    afterAll(() => rm(folder, { recursive: true, force: true }));

    it.runIf([...files.keys()].some(isCompiled) || snippets.some(({ language }) => language === "ts"))(
      "passes the type check",
      async () => {
        await reader.execute(process.execPath, [join(await installedPath("typescript"), "bin/tsc")], folder);
      },
    );

    it.for(snippets)(
      "the snippet at line $line ($language) runs and prints any documented output",
      async (snippet, { task }) => {
        if (task.result?.retryCount) await reader.rewindTo(snippet, snippets, folder);
        expect(await reader.run(snippet, folder)).toContain(snippet.note);
      },
    );

    const apps = new Set([...files.keys()].map((path) => path.split("/")[0]));
    for (const [name, prepare] of Object.entries(RUNNERS).filter(([name]) => apps.has(name)))
      it(`the ${name} sample app's tests pass without writing to the configured database`, {
        // The Cloudflare app installs its test runner from the registry, which is slow.
        tags: name === "cloudflare" ? ["nightly"] : [],
        timeout: 120_000,
      }, async () => {
        const app = join(folder, name);
        await reader.execute(process.execPath, await prepare(app, reader.variables()), app);
        expect(await reader.command("DBSIZE")).toBe(0);
      });
  });
});

const STRICT = { strict: true, exactOptionalPropertyTypes: true, target: "ES2022", noEmit: true };
const LIB = ["ES2024", "ESNext.Disposable"];
const BUNDLED = { ...STRICT, module: "Preserve", lib: LIB };
/** Compiler options, keyed by the library that identifies a page's platform. Some libraries' own types have errors. */
const OPTIONS = {
  "@types/node": {
    ...STRICT,
    module: "NodeNext",
    lib: [...LIB, "DOM"],
    types: ["node"],
    experimentalDecorators: true,
  },
  "@types/bun": { ...BUNDLED, types: ["bun"], skipLibCheck: true },
  "@types/deno": { ...BUNDLED, types: ["deno"], lib: [...LIB, "DOM"] },
  "@cloudflare/workers-types": { ...BUNDLED, types: ["@cloudflare/workers-types"] },
  next: { ...BUNDLED, types: ["node"], lib: [...LIB, "DOM"], skipLibCheck: true },
  ai: { ...BUNDLED, types: ["node"], lib: [...LIB, "DOM"], skipLibCheck: true },
};

/** What SvelteKit and Nuxt provide in a reader's project. */
const GENERATED_TYPES = `declare module "$app/env/private" {
  export const UPSTASH_REDIS_REST_URL: string | undefined;
}
declare module "@sveltejs/kit" {
  export interface RequestEvent { request: Request }
  export function fail<Data>(status: number, data: Data): { status: number; data: Data };
  export function redirect(status: number, location: string): never;
}
declare function defineEventHandler<Result>(handler: (event: object) => Result): (event: object) => Result;
declare function readBody(event: object): Promise<any>;
`;

const checkedImports = new Set<string>();

/**
 * Checking the libraries' declaration files takes most of a type check's time, so only the first page that imports a
 * library on each platform does it.
 */
function hasNewImports(platform: string, sources: readonly string[]): boolean {
  const before = checkedImports.size;
  for (const [, library] of sources.join("\n").matchAll(/\b(?:from|import)[ (]"([^."][^"]*)"/g))
    checkedImports.add(`${platform} ${library}`);
  return checkedImports.size > before;
}

/** Creates a project with a page's snippets, files, and dependencies. */
async function folderOf(
  snippets: readonly Block[],
  files: ReadonlyMap<string, string>,
  libraries: readonly string[],
): Promise<string> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), "holdfast-snippets-")));
  const platform = Object.keys(OPTIONS).find((name) => libraries.includes(name)) ?? "@types/node";
  const sources = [
    ...files.values(),
    ...snippets.filter(({ language }) => language === "ts").map(({ code }) => code),
  ];
  const compilerOptions = {
    skipLibCheck:
      !hasNewImports(platform, sources) && ![...files.keys()].some((path) => path.endsWith(".d.ts")),
    ...OPTIONS[platform as keyof typeof OPTIONS],
    // This Next.js route omits extensions, because Turbopack doesn't resolve `.js` to a `.ts` file.
    ...(files.has("vitest/src/route.ts") && { module: BUNDLED.module }),
  };
  const linked = libraries.filter((name) => name !== CLOUDFLARE_PLUGIN);
  await installPackage(folder, [...new Set([...linked, "@types/node", "vitest"])]);
  const all = new Map([
    ["package.json", '{ "private": true, "type": "module" }'],
    [
      "tsconfig.json",
      JSON.stringify({
        compilerOptions,
        include: ["*.ts", ...COMPILED_FOLDERS],
      }),
    ],
    ["generated.d.ts", GENERATED_TYPES],
    ...files,
  ]);
  for (const snippet of snippets) all.set(snippetFileName(snippet), reader.textOf(snippet));
  for (const [path, text] of all) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
  return folder;
}
