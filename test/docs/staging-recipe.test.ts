import { expect, it, vi } from "vitest";
import { branchNamespace } from "../../examples/recipes/src/namespaces/vercel-branch.ts";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { useNewNamespace } from "./recipe-helpers.ts";

const LONG_BRANCH = "dependabot/npm_and_yarn/apps/web/typescript-eslint/".repeat(4);

onEveryEngine("the example of a namespace for each branch", (f) => {
  useNewNamespace(f);

  async function acquireOn(branch: string, environment = "preview"): Promise<boolean> {
    vi.stubEnv("VERCEL_ENV", environment);
    vi.stubEnv("VERCEL_GIT_COMMIT_REF", branch);
    return Boolean(await createLocks({ namespace: branchNamespace() }).tryAcquire("seed"));
  }

  it.each([
    ["a", "b"],
    ["fix/login", "fix-login"],
    ["feature/登录", "feature/支付"],
    [`${LONG_BRANCH}parser`, `${LONG_BRANCH}plugin`],
  ])("gives each branch its own locks for pair %# of similar names", async (one, other) => {
    expect([await acquireOn(one), await acquireOn(other), await acquireOn(one)]).toEqual([true, true, false]);
  });

  it("shares production's locks whichever branch is deployed", async () => {
    expect([await acquireOn("main", "production"), await acquireOn("hotfix", "production")]).toEqual([
      true,
      false,
    ]);
  });
});
