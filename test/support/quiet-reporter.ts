import type { UserConsoleLog } from "vitest";
import {
  DefaultReporter,
  type TestCase,
  type TestModule,
  type TestModuleState,
  type TestSpecification,
} from "vitest/node";
import { NIGHTLY_TAG, nightlyNotice } from "./all-tests.ts";
import { PROPERTY_SEED } from "./property-seed.ts";

/** How many progress lines a run prints when the output isn't a terminal. A terminal shows live totals instead. */
const PROGRESS_LINES = 10;

/** Prints progress, failed tests with their logs, notices about tests that can't run, and a summary. */
export default class QuietReporter extends DefaultReporter {
  readonly #notices = new Set<string>();
  #totalFiles = 0;
  #finishedFiles = 0;

  constructor() {
    super({ silent: "passed-only" });
  }

  override onTestRunStart(files: readonly TestSpecification[]): void {
    this.#totalFiles = files.length;
    this.#finishedFiles = 0;
    super.onTestRunStart(files);
  }

  override onTestModuleEnd(file: TestModule): void {
    super.onTestModuleEnd(file);
    const nightlyTests = [...file.children.allTests("skipped")].filter(({ tags }) =>
      tags.includes(NIGHTLY_TAG.name),
    );
    if (NIGHTLY_TAG.skip && nightlyTests.length > 0)
      this.log(nightlyNotice(`nightly tests in ${file.relativeModuleId} (${nightlyTests.length})`));
    this.#finishedFiles += 1;
    if (!this.isTTY && this.#finishedFiles % Math.ceil(this.#totalFiles / PROGRESS_LINES) === 0)
      this.log(` ${this.#finishedFiles} of ${this.#totalFiles} files finished`);
  }

  override onTestRunEnd(...results: Parameters<DefaultReporter["onTestRunEnd"]>): void {
    super.onTestRunEnd(...results);
    const [, unhandledErrors, reason] = results;
    if (reason !== "failed" && unhandledErrors.length === 0) return;
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    this.log(`To reproduce this run, set HOLDFAST_PROPERTY_SEED=${PROPERTY_SEED} TZ=${timeZone}`);
  }

  override onUserConsoleLog(log: UserConsoleLog, state?: Parameters<DefaultReporter["shouldLog"]>[1]): void {
    // Without these notices, a missing server or runtime would look like a pass.
    for (const [notice] of log.content.matchAll(/^NOT RUN: .*/gm)) {
      if (!this.#notices.has(notice)) this.log(notice);
      this.#notices.add(notice);
    }
    super.onUserConsoleLog(log, state);
  }

  protected override printTestModule(file: TestModule): void {
    if (file.state() === "failed") super.printTestModule(file);
  }

  protected override printTestCase(fileState: TestModuleState, test: TestCase): void {
    if (test.result().state === "failed") super.printTestCase(fileState, test);
  }
}
