import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";

it.each([
  ["fail on GitHub", { GITHUB_ACTIONS: "true" }, 1],
  ["are skipped elsewhere", { CI: "true" }, 77],
])("the tests on other server versions %s if conda is missing", (_, env, exitCode) => {
  const { status, stderr } = spawnSync(process.execPath, ["test/lua/server-versions.ts"], {
    env: { ...env, PATH: "" },
    encoding: "utf8",
  });
  expect(stderr).toContain("requires micromamba or conda");
  expect(status).toBe(exitCode);
});
