import { writeFileSync } from "node:fs";
import type { Reporter, TestCase, TestModule, TestSuite, Vitest } from "vitest/node";

/**
 * Writes the results for `.ci/run` to `--outputFile`. The first line has the passed, failed, and skipped counts, and each
 * later line describes a problem. Vitest's JSON report isn't enough, because it omits errors in a suite's hooks.
 */
export default class CiSummaryReporter implements Reporter {
  #outputFile = "";

  onInit({ config }: Vitest): void {
    this.#outputFile = String(config.outputFile);
  }

  onTestRunEnd(files: readonly TestModule[], unhandledErrors: readonly { message: string }[]): void {
    const suites = files.flatMap((file) => [file, ...file.children.allSuites()]);
    const testsIn = (state: "passed" | "failed" | "skipped" | "pending") =>
      files.flatMap((file) => [...file.children.allTests(state)]);
    const failures = [
      ...[...suites, ...testsIn("failed")].flatMap((task) => describeError("failed", task)),
      ...unhandledErrors.map(({ message }) => `unhandled error: ${message}`),
    ];
    // A test that passed on retry keeps its first error. List it, so that flaky tests don't go unnoticed.
    const retries = testsIn("passed").flatMap((test) => describeError("second try", test));
    // Tests stay pending if their process crashes.
    const skippedCount = testsIn("skipped").length + testsIn("pending").length;
    const lines = [`${testsIn("passed").length} ${failures.length} ${skippedCount}`, ...failures, ...retries];
    writeFileSync(this.#outputFile, lines.map((line) => `${line.split("\n")[0]}\n`).join(""));
  }
}

function describeError(label: string, task: TestModule | TestSuite | TestCase): string[] {
  const [error] = (task.type === "test" ? task.result().errors : task.errors()) ?? [];
  const name =
    task.type === "module" ? task.relativeModuleId : `${task.module.relativeModuleId}: ${task.fullName}`;
  return error ? [`${label}: ${name}: ${error.message}`] : [];
}
