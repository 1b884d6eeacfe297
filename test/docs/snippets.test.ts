import { execFile } from "node:child_process";
import { globSync } from "node:fs";
import { cp, mkdir, mkdtemp, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { startLocalServer } from "../../packages/dev/gateway/engine/local-server.ts";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { installedPath, installPackage, userEnvironment } from "../support/installed.ts";
import { startWorker } from "../support/worker.ts";
import { type Block, blocksOf, examplesOf, librariesOf } from "./markdown.ts";
import { RUNNERS } from "./test-runners.ts";

// Compiles the code of each page and the examples that it links, and runs its snippets, in an empty folder with the packed
// package and what the page tells readers to install.

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const TOKEN = "local-token";

const documents = await Promise.all(
  ["README.md", ...globSync("docs/**/*.md", { cwd: ROOT }).sort()].map(async (document) => {
    const text = await readFile(`${ROOT}/${document}`, "utf8");
    const files = new Map(blocksOf("app", document, text).map(({ note, code }) => [note, code]));
    for (const path of examplesOf(text)) files.set(path, await readFile(`${ROOT}/${path}`, "utf8"));
    return { document, snippets: blocksOf("test", document, text), files, libraries: librariesOf(text) };
  }),
);
const marked = documents.filter(({ snippets, files }) => snippets.length + files.size > 0);

/** Where the servers run that documents show at their standard ports, which may be in use on this machine. */
const servers: Record<string, string> = {};

describe("snippets", { timeout: 60_000 }, () => {
  const stack = new AsyncDisposableStack();
  let gateway: Gateway;

  beforeAll(async () => {
    gateway = await startGateway({ port: 0, tokens: TOKEN });
    stack.defer(() => gateway.close());
    const worker = await startWorker({
      UPSTASH_REDIS_REST_URL: gateway.url,
      UPSTASH_REDIS_REST_TOKEN: TOKEN,
      HOLDFAST_API_KEY: TOKEN,
    });
    stack.defer(() => worker.stop());
    const redis = await startLocalServer();
    stack.defer(() => redis.stop());
    for (const [port, { url }] of [
      ["8079", gateway],
      ["8787", worker],
      ["6379", redis],
    ] as const)
      servers[port] = new URL(url).host;
  }, 90_000);
  afterAll(() => stack.disposeAsync());

  it("exist", () => {
    expect(marked.map(({ document }) => document)).toContain("README.md");
  });

  describe.each(marked)("$document", ({ snippets, files, libraries }) => {
    let folder: string;
    beforeAll(async () => {
      folder = await folderOf(snippets, files, libraries);
      // Within a page, a snippet may use data of earlier ones, as for a reader.
      await gateway.command("FLUSHALL");
    });
    afterAll(() => rm(folder, { recursive: true, force: true }));

    it.runIf(files.size > 0 || snippets.some(({ language }) => language === "ts"))(
      "passes the type check",
      async () => {
        await execute(process.execPath, [join(await installedPath("typescript"), "bin/tsc")], folder);
      },
    );

    it.each(snippets)("line $line ($language) runs", async (snippet) => {
      const path = join(folder, fileOf(snippet));
      const output =
        snippet.language === "sh"
          ? await execute("bash", ["-euo", "pipefail", "-c", IN_ONE_SHELL, path], folder)
          : await execute(process.execPath, ["--no-warnings", path], folder);
      expect(output).toContain(snippet.note);
    });

    const apps = new Set([...files.keys()].map((path) => path.split("/")[0]));
    it.each(Object.entries(RUNNERS).filter(([name]) => apps.has(name)))(
      "the tests of the app %s pass without the reader's database",
      { timeout: 120_000 },
      async (name, prepare) => {
        const app = join(folder, name);
        await execute(process.execPath, await prepare(app, databaseVariables()), app);
        expect(await gateway.command("DBSIZE")).toBe(0);
      },
    );
  });
});

const STRICT = { strict: true, exactOptionalPropertyTypes: true, target: "ES2022", noEmit: true };
const LIB = ["ES2024", "ESNext.Disposable"];
const BUNDLED = { ...STRICT, module: "Preserve", lib: LIB };
/** Readers' compiler options, by the library that gives a page its platform. Some libraries' own types have errors. */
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
};
/** A reader's shell keeps the variables that an earlier block exported. */
const IN_ONE_SHELL = 'touch exports; . ./exports; . "$0"; export -p > exports';
const LIMIT_MS = 30_000;

/** The name of a snippet's file. */
const fileOf = ({ line, language }: Block) => `line-${line}.${language === "js" ? "mjs" : language}`;

/** A project with the snippets and files of a page, and the packages that the page installs. */
async function folderOf(
  snippets: readonly Block[],
  files: ReadonlyMap<string, string>,
  libraries: readonly string[],
): Promise<string> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), "holdfast-snippets-")));
  const platform = Object.keys(OPTIONS).find((name) => libraries.includes(name)) ?? "@types/node";
  const compilerOptions = OPTIONS[platform as keyof typeof OPTIONS];
  await installPackage(folder, [...new Set([...libraries, "@types/node", "vitest"])]);
  // A program that pages use from a clone.
  await cp(join(ROOT, "scripts/keys.ts"), join(folder, "scripts/keys.ts"));
  const all = new Map([
    ["package.json", '{ "private": true, "type": "module" }'],
    [
      "tsconfig.json",
      JSON.stringify({ compilerOptions, include: ["*.ts", "examples", "vitest", "gateway"] }),
    ],
    ...files,
  ]);
  for (const snippet of snippets) {
    // Blank lines, so that errors have the line numbers of the document.
    const lead = snippet.language === "sh" ? "" : "\n".repeat(snippet.line - 1);
    const code = snippet.code.replaceAll(
      /\b(?:127\.0\.0\.1|localhost):(\d+)\b/g,
      (host, port) => servers[port] ?? host,
    );
    all.set(fileOf(snippet), lead + code);
  }
  for (const [path, text] of all) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
  return folder;
}

function databaseVariables(): Record<string, string> {
  return { UPSTASH_REDIS_REST_URL: `http://${servers[8079]}`, UPSTASH_REDIS_REST_TOKEN: TOKEN };
}

/** Runs a program as a reader would. @returns its output. @throws Error with its output if it fails. */
async function execute(file: string, args: readonly string[], cwd: string): Promise<string> {
  const env = {
    ...userEnvironment(),
    PATH: `${join(cwd, "node_modules/.bin")}:${process.env.PATH}`,
    NO_COLOR: "1",
    ...databaseVariables(),
  };
  const running = promisify(execFile)(file, args, { cwd, env, timeout: LIMIT_MS });
  const { stdout, stderr } = await running.catch(({ killed, code, stdout, stderr }) => {
    const why = killed ? `did not end within ${LIMIT_MS / 1000} s` : `ended with ${code}`;
    throw new Error(`${why}\n${stdout}${stderr}`);
  });
  return stdout + stderr;
}
