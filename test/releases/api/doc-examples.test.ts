import { globSync, readFileSync } from "node:fs";
import { symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Block, blocksOf } from "../../docs/markdown-code-blocks.ts";
import { snippetFileName, useSnippetRunner } from "../../docs/snippet-runner.ts";
import { extractReleaseSources } from "../../support/build-releases.ts";
import { installedPath } from "../../support/install-package.ts";
import { RELEASES } from "../tested-releases.ts";
import { REWORDED_MESSAGES } from "./known-changes.ts";
import { upgradedProject } from "./upgraded-project.ts";

// Users copied examples from each release's docs, so these must compile and run unchanged against the packed package.

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const COMPILER_OPTIONS = {
  strict: true,
  exactOptionalPropertyTypes: true,
  skipLibCheck: true,
  noEmit: true,
  target: "ES2022",
  module: "NodeNext",
  lib: ["ES2024", "ESNext.Disposable", "DOM"],
  types: ["node"],
};

interface Page {
  readonly page: string;
  readonly snippets: readonly Block[];
}

function pagesWithExamples(cwd: string, version: string, patterns: string[], exclude: string[] = []): Page[] {
  return globSync(patterns, { cwd, exclude })
    .map((page) => ({
      page,
      snippets: blocksOf("test", `${version}/${page}`, readFileSync(join(cwd, page), "utf8")),
    }))
    .filter(({ snippets }) => snippets.length > 0);
}

/** Excludes maintainer pages, which use the repository rather than the package. */
function pagesOfRelease(commit: string): Page[] {
  const patterns = ["README.md", "docs/**/*.md", "packages/*/README.md"];
  return pagesWithExamples(extractReleaseSources(commit), commit, patterns, ["docs/maintainers/*"]);
}

/** Each release's pages, without those whose examples are also in a later release or in `otherPages`. */
function distinctPages(normalize: (code: string) => string, otherPages: readonly Page[] = []) {
  const fingerprintOf = ({ snippets }: Page) =>
    JSON.stringify(snippets.map(({ language, code, note }) => [language, normalize(code), note]));
  const seen = new Set(otherPages.map(fingerprintOf));
  return RELEASES.toReversed()
    .map(({ name, commit }) => ({
      name,
      pages: pagesOfRelease(commit).filter((page) => {
        const isNew = !seen.has(fingerprintOf(page));
        seen.add(fingerprintOf(page));
        return isNew;
      }),
    }))
    .filter(({ pages }) => pages.length > 0);
}

// Comments such as `@ts-expect-error` matter to the type check.
const releasesToCompile = distinctPages((code) => code);
// Each page runs on an empty database, so running the same code twice adds nothing. That includes the current manual's
// examples, which `snippets.tools.test.ts` runs.
const releasesToRun = distinctPages(
  (code) => code.replace(/^ *(\/\/|#) .*\n/gm, ""),
  pagesWithExamples(ROOT, "current", ["README.md", "docs/**/*.md"]),
);

const reader = useSnippetRunner();
let project: Awaited<ReturnType<typeof upgradedProject>>;

beforeAll(async () => {
  project = await upgradedProject();
  const write = (file: string, text: string) => writeFile(join(project.folder, file), text);
  await write("package.json", '{ "private": true, "type": "module" }');
  await write("tsconfig.json", JSON.stringify({ compilerOptions: COMPILER_OPTIONS, include: ["*.ts"] }));
  // Some pages run scripts from a clone.
  await symlink(join(ROOT, "scripts"), join(project.folder, "scripts"));
  for (const { snippets } of releasesToCompile.flatMap(({ pages }) => pages))
    for (const snippet of snippets) await write(snippetFileName(snippet), reader.textOf(snippet));
});
afterAll(() => project[Symbol.asyncDispose]());

it("the documentation examples of each tested release type-check against the current package", async () => {
  await reader.execute(
    process.execPath,
    [join(await installedPath("typescript"), "bin/tsc")],
    project.folder,
  );
});

describe.each(releasesToRun)("$name", ({ name, pages }) => {
  const tags = name === RELEASES.at(-1)?.name ? [] : ["nightly"];
  describe.each(pages)("$page", { tags }, ({ snippets }) => {
    beforeAll(() => reader.startPage(project.folder));

    it.for(snippets)(
      "the example at line $line still runs against the current package",
      async (snippet, { task }) => {
        if (task.result?.retryCount) await reader.rewindTo(snippet, snippets, project.folder);
        expect(await reader.run(snippet, project.folder)).toContain(expectedOutput(snippet));
      },
    );
  });
});

function expectedOutput({ note }: Block): string {
  if (note === "every delivery within the hour is for 02:00" && hasBerlinSkippedTwoOClock())
    return note.replace("02:00", "03:00");
  return REWORDED_MESSAGES[note] ?? note;
}

/** Berlin's clocks jump from 02:00 to 03:00 on the last Sunday of March, at 01:00 UTC. */
function hasBerlinSkippedTwoOClock(): boolean {
  // A daily job's occurrence begins a minute early.
  const time = new Date(Date.now() + 60_000);
  const isLastSundayOfMarch = time.getUTCMonth() === 2 && time.getUTCDate() >= 25 && time.getUTCDay() === 0;
  return isLastSundayOfMarch && time.getUTCHours() >= 1;
}
