import { spawnSync } from "node:child_process";
import { join } from "node:path";

const path = (relative: string) => join(import.meta.dirname, relative);

/** Runs the tests in `test/support/samples` whose titles match, in a separate Vitest process. */
export function runSample(title: string, ...flags: string[]): { status: number | null; output: string } {
  const vitest = path("../../node_modules/vitest/vitest.mjs");
  const config = path("../support/samples/vitest.config.ts");
  const args = [vitest, "run", "-c", config, "-t", title, ...flags];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    encoding: "utf8",
    env: { PATH: process.env.PATH, NO_COLOR: "1", HOLDFAST_ALL_TESTS: process.env.HOLDFAST_ALL_TESTS },
  });
  return { status, output: stdout + stderr };
}
