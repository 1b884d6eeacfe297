import { afterEach, expect, it, vi } from "vitest";
import { gitHubSource, MATRIX_REMEDY } from "../../../packages/cli/commands/github-actions.ts";
import { resolveGitHubRerun } from "../../../packages/cli/commands/github-rerun.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { deliverFromGitHub, GITHUB_JOB, stubGitHubEnv } from "./github-run.ts";
import { atHour, HOUR_MS } from "./inputs.ts";
import { forEachFixture, skipTime } from "./open-fixture.ts";

const current = { createCron, gitHubSource };
const RERUN = { GITHUB_RUN_ATTEMPT: "2", RUNNER_NAME: "runner-3" };

afterEach(() => void vi.unstubAllEnvs());

forEachFixture("gitHubRun", "a finished GitHub Actions run", (f) => {
  const resolveRerun = () => resolveGitHubRerun(createCron({ store: f.store }), GITHUB_JOB);

  it("a rerun finds that its occurrence succeeded, even after later ones are due", async () => {
    skipTime(3 * HOUR_MS);
    stubGitHubEnv(RERUN);
    expect(await resolveRerun()).toMatchObject({
      outcome: { occurrence: atHour(0), outcome: "skipped", why: "succeeded" },
    });
  });

  it("a rerun's occurrence is unknown if it belongs to another workflow run", async () => {
    stubGitHubEnv({ ...RERUN, GITHUB_RUN_ID: "4201" });
    await expect(resolveRerun()).rejects.toThrow("workflow run 4201 isn't in the history");
  });

  it.each([
    ["the same runner", {}],
    ["another workflow run", { GITHUB_RUN_ID: "4201", RUNNER_NAME: "runner-2" }],
    ["another attempt", RERUN],
  ])("a delivery from %s is skipped", async (_, changes) => {
    stubGitHubEnv(changes);
    const outcome = await deliverFromGitHub(current, f.store, vi.fn());
    expect(outcome).toMatchObject({ outcome: "skipped", why: "succeeded" });
  });

  it("another job of the matrix is rejected, and so is its rerun", async () => {
    stubGitHubEnv({ RUNNER_NAME: "runner-2" });
    await expect(deliverFromGitHub(current, f.store, vi.fn())).rejects.toMatchObject({
      code: "kind-mismatch",
      message: expect.stringContaining(MATRIX_REMEDY),
    });
    stubGitHubEnv(RERUN);
    await expect(resolveRerun()).rejects.toThrow(MATRIX_REMEDY);
  });
});
