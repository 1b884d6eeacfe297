import { describe, expect, it } from "vitest";
import { runSample } from "./run-sample.ts";

describe("an unhandled error in a test", () => {
  it("is logged without failing the run if it comes from a failed attempt that was retried", () => {
    const { status, output } = runSample("fails once");
    expect(output).toMatch(/Left behind by a failed try .*late rejection/);
    expect(output).toMatch(/Left behind by a failed try .*late exception/);
    expect(status, output).toBe(0);
  });

  it("fails the run if it occurs after the test has passed", () => {
    const { status, output } = runSample("passes and leaves");
    expect(output).toMatch(/Unhandled Rejection.*\s+Error: late rejection/);
    expect(status).toBe(1);
  });

  it("fails the test if it occurs while the test is running", () => {
    const { status, output } = runSample("ignores a rejection");
    expect(output).toMatch(
      /FAIL .*ignores a rejection.*\s+Error: unhandledRejection: Error: early rejection/,
    );
    expect(status).toBe(1);
  });
});
