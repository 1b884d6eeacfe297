import { vi } from "vitest";
import { deliverFromGitHub, stubGitHubEnv } from "../../github-run.ts";
import type { Scenarios } from "../scenario.ts";

export const GITHUB_SCENARIOS = {
  gitHubRun: {
    since: "0b54be75",
    async record({ build, store }) {
      stubGitHubEnv();
      try {
        await deliverFromGitHub(build, store, () => {});
      } finally {
        vi.unstubAllEnvs();
      }
    },
  },
} satisfies Scenarios;
