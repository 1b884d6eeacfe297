import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { createVitest, type TestModule } from "vitest/node";
import { writeScripts } from "../../../scripts/lua/generate-script-modules.ts";
import QuietReporter from "../../support/quiet-reporter.ts";
import { BASELINE, RELEASE_COMMITS, type ReleaseName } from "../commits.ts";
import { KNOWN_FAILURES, type KnownFailure } from "./known-failures.ts";
import { checkOutTests } from "./release-tests.ts";
import { unchangedSince } from "./unchanged.ts";

// `npm test -- versions last-release [RELEASE [PATH…]]` runs the last release's tests of public behavior against the
// current code. This catches changes that pass every other group because they also rewrote a test's expectations.

const ROOT = join(import.meta.dirname, "../../..");

/** Well below any release's number of test files. A lower count means that tests weren't found. */
const MIN_FILES = 100;

const [release = BASELINE, ...paths] = process.argv.slice(2);
const commit: string = RELEASE_COMMITS[release as ReleaseName] ?? release;
const isWholeCheck = commit === BASELINE && paths.length === 0;

// Node won't run TypeScript inside `node_modules`, so use a temporary directory.
const folder = realpathSync(mkdtempSync(join(tmpdir(), "holdfast-release-")));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
const whyLeftOut = await checkOutTests(commit, folder);
process.chdir(folder);

// A skipped test counts as a failure here, so the release's nightly tests must run too.
process.env.HOLDFAST_ALL_TESTS = "1";
writeScripts();
const vitest = await createVitest("test", {
  watch: false,
  project: ["quick", "apps"],
  reporters: [new QuietReporter()],
});
await vitest.standalone();
const found = await vitest.globTestSpecifications(paths);
// Skip colocated tests, which cover internals.
const candidates = found.filter(({ moduleId }) => relative(folder, moduleId).startsWith("test/"));
const runnable = candidates.filter(({ moduleId }) => whyLeftOut(moduleId) === undefined);
const isUnchanged = unchangedSince(commit, ROOT);
const files = runnable.filter(({ moduleId, project }) => {
  const testAndSetup = [moduleId, ...project.config.setupFiles].map((file) => relative(folder, file));
  return !(isWholeCheck && isUnchanged(testAndSetup));
});
const { testModules, unhandledErrors } = await vitest.runTestSpecifications(files);
await vitest.close();

const passed = testModules.flatMap(({ children }) => [...children.allTests("passed")]).length;
const failures = testModules.flatMap(failuresOf);
const isKnown = (failure: Failure) => KNOWN_FAILURES.some((entry) => explains(entry, failure));
const staleEntries = KNOWN_FAILURES.filter(
  (entry) => isWholeCheck && !failures.some((one) => explains(entry, one)),
);
const problems = [
  ...failures.filter((one) => !isKnown(one)).map(({ test, error }) => `fails today: ${test}\n  ${error}`),
  ...unhandledErrors.map((error) => `unhandled error: ${(error as Error).message}`),
  ...staleEntries.map(
    ([test]) => `no longer fails with its error, so remove it from known-failures.ts: ${test}`,
  ),
  ...(runnable.length < (paths.length === 0 ? MIN_FILES : 1) ? [`found only ${runnable.length} files`] : []),
  ...(files.length > 0 && passed === 0 ? ["no test passed"] : []),
];
printLeftOut();
console.log(`\n${runnable.length - files.length} files are unchanged, so other groups run them.`);
console.log(
  `\nThe tests of ${commit}: ${passed} passed in ${files.length} files, ${failures.filter(isKnown).length} failed for a ` +
    `known reason, ${problems.length} problems.\n${problems.join("\n")}`,
);
process.exitCode = problems.length === 0 ? 0 : 1;

interface Failure {
  /** "file > suite > test". */
  readonly test: string;
  readonly error: string;
}

/** Collects errors from a file, its suites, and its tests. Skipped tests prove nothing, so they count as failures. */
function failuresOf(module: TestModule): Failure[] {
  const file = relative(folder, module.moduleId);
  const describe = (test: string, errors: readonly Thrown[] = []) =>
    errors.map((error) => ({ test, error: textOf(error) }));
  const { children } = module;
  return [
    ...describe(file, module.errors()),
    ...[...children.allSuites()].flatMap((one) => describe(`${file} > ${one.fullName}`, one.errors())),
    ...[...children.allTests()].flatMap((one) => {
      const { state, errors } = one.result();
      if (state === "passed") return [];
      return describe(`${file} > ${one.fullName}`, errors?.length ? errors : [{ message: `it is ${state}` }]);
    }),
  ];
}

type Thrown = { readonly message: string; readonly cause?: unknown };

/** Includes the cause, which is where property tests put the failed assertion. */
function textOf({ message, cause }: Thrown): string {
  return cause ? `${message}\nCaused by: ${textOf(cause as Thrown)}` : message;
}

function explains([test, error]: KnownFailure, failure: Failure): boolean {
  return test.test(failure.test) && error.test(failure.error);
}

function printLeftOut(): void {
  const byReason = new Map<string, string[]>();
  for (const { moduleId } of candidates) {
    const why = whyLeftOut(moduleId);
    if (why) byReason.set(why, [...(byReason.get(why) ?? []), relative(folder, moduleId)]);
  }
  for (const [why, tests] of byReason) console.log(`\nLeft out, since ${why}:\n  ${tests.join("\n  ")}`);
}
