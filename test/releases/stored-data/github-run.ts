import { vi } from "vitest";
import type { Store } from "../../../packages/sdk/core/index.ts";
import type { Outcome } from "../../../packages/sdk/cron/index.ts";
import { RUN_SOURCE } from "../../../packages/sdk/cron/job/run-source.ts";
import { atHour, HOURLY } from "./inputs.ts";
import type { Build } from "./recorder/import-commit.ts";

export const GITHUB_JOB = { ...HOURLY, job: "github" } as const;

/** Sets the variables of the recorded workflow run, except for `changes`. Undo it with `vi.unstubAllEnvs()`. */
export function stubGitHubEnv(changes: Readonly<Record<string, string>> = {}): void {
  const recorded = { GITHUB_RUN_ID: "4200", GITHUB_RUN_ATTEMPT: "1", RUNNER_NAME: "runner-1" };
  for (const [name, value] of Object.entries({ GITHUB_ACTIONS: "true", ...recorded, ...changes }))
    vi.stubEnv(name, value);
}

/** Delivers the recorded occurrence with the source that the build's CLI reads from the environment. */
export function deliverFromGitHub(
  build: Pick<Build, "createCron" | "gitHubSource">,
  store: Store,
  job: () => void,
): Promise<Outcome<void>> {
  const options = { ...GITHUB_JOB, occurrence: atHour(0), [RUN_SOURCE]: build.gitHubSource({}) };
  return build.createCron({ store }).run(options, job);
}
