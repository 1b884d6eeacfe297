import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { createVitest, type TestModule } from "vitest/node";
import { RELEASES } from "../support/released.ts";
import { KNOWN_FAILURES } from "./known-failures.ts";
import { checkOutTests } from "./release-tests.ts";

// `npm test -- versions last-release [COMMIT [PATH…]]`: the last release's own tests of public behaviour, against today's
// code. A change that also rewrites what a test expects passes all other groups, but not this check.

/** Far fewer than any release has. With fewer, the tests were not found or were skipped. */
const MIN_PASSED = 1000;

const [commit = RELEASES.at(-1), ...paths] = process.argv.slice(2);
if (commit === undefined)
  throw new Error("the last release is not in this clone. Run `git fetch --unshallow`.");
const isWholeCheck = commit === RELEASES.at(-1) && paths.length === 0;

// Not below `node_modules`, where Node runs no TypeScript.
const folder = realpathSync(mkdtempSync(join(tmpdir(), "holdfast-release-")));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
const isPublic = await checkOutTests(commit, folder);
process.chdir(folder);

const vitest = await createVitest("test", {
  watch: false,
  project: ["quick", "apps"],
  reporters: ["default"],
});
await vitest.standalone();
const files = (await vitest.globTestSpecifications(paths)).filter(({ moduleId }) => isPublic(moduleId));
const { testModules, unhandledErrors } = await vitest.runTestSpecifications(files);
await vitest.close();

const passed = testModules.flatMap(({ children }) => [...children.allTests("passed")]).length;
const failures = testModules.flatMap(failuresOf);
const isKnown = (failure: string) => KNOWN_FAILURES.some(([test]) => test.test(failure));
const mended = KNOWN_FAILURES.filter(([test]) => isWholeCheck && !failures.some((one) => test.test(one)));
const problems = [
  ...failures.filter((failure) => !isKnown(failure)).map((failure) => `fails today: ${failure}`),
  ...unhandledErrors.map((error) => `unhandled error: ${(error as Error).message}`),
  ...mended.map(([test]) => `no longer fails, so remove it from known-failures.ts: ${test}`),
  ...(passed < (paths.length === 0 ? MIN_PASSED : 1) ? [`only ${passed} tests have passed`] : []),
];
console.log(
  `\nThe tests of ${commit}: ${passed} passed in ${files.length} files, ${failures.filter(isKnown).length} failed for a ` +
    `known reason, ${problems.length} problems.\n${problems.join("\n")}`,
);
process.exitCode = problems.length === 0 ? 0 : 1;

/** Names each test of a file that has failed, and the file or a suite if it did not load or one of its hooks failed. */
function failuresOf(module: TestModule): string[] {
  const file = relative(folder, module.moduleId);
  const suites = [...module.children.allSuites()].filter((suite) => suite.errors().length > 0);
  const failed = [...suites, ...module.children.allTests("failed")];
  return [
    ...(module.errors().length > 0 ? [file] : []),
    ...failed.map(({ fullName }) => `${file} > ${fullName}`),
  ];
}
