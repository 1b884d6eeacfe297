import * as core from "../../packages/sdk/core/index.ts";
import * as cron from "../../packages/sdk/cron/index.ts";
import type { CodeUnderTest } from "./code-under-test.ts";
import { runCronSeed } from "./cron/run-cron-seed.ts";
import { runLateRequestsSeed } from "./quorum/run-late-requests-seed.ts";
import { runQuorumSeed } from "./quorum/run-quorum-seed.ts";
import { type RunOptions, type RunResult, runSeed } from "./run-seed.ts";

export const REAL_CODE: CodeUnderTest = { ...core, ...cron };

export function dispatchSeed(code: CodeUnderTest, options: RunOptions): Promise<RunResult> {
  const { primitive } = options;
  if (primitive === "quorum") return runQuorumSeed(code, options);
  if (primitive === "late-quorum") return runLateRequestsSeed(code, options);
  if (primitive === "cron" || primitive === "once") return runCronSeed(code, { ...options, primitive });
  return runSeed(code, options);
}
