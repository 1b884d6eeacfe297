import { mkdtempDisposable } from "node:fs/promises";
import { join } from "node:path";
import { rolldown } from "rolldown";
import { afterAll, expect, it } from "vitest";
import { type StartOptions, setupCli } from "../../cli/cli.ts";
import {
  extractReleaseSources,
  RELEASE_DEPENDENCIES_DIR,
  releaseImportPaths,
} from "../../support/build-releases.ts";
import { onRealEngine } from "../../support/fixture.ts";
import { RELEASE } from "../release.ts";

const { path: folder, remove } = await mkdtempDisposable(join(RELEASE_DEPENDENCIES_DIR, ".cli-"));
afterAll(remove);
const entryPoints = await releaseImportPaths(RELEASE);
const bundle = await rolldown({
  input: join(extractReleaseSources(RELEASE), "packages/cli/cli.ts"),
  platform: "node",
  logLevel: "silent",
  tsconfig: false,
  plugins: [
    { name: "released", resolveId: (id) => (/^[./\0]/.test(id) ? null : (entryPoints[id] ?? false)) },
  ],
});
await bundle.write({ dir: folder, format: "esm", entryFileNames: "cli.mjs", chunkFileNames: "[hash].mjs" });
await bundle.close();

const useRelease: StartOptions = {
  wrapCommand: ([node = "", , ...args]) => [node, join(folder, "cli.mjs"), ...args],
};

const now = new Date();
const schedule = `${now.getUTCMinutes()} ${now.getUTCHours()} * * *`;
const gitHubRun = (id: string, attempt = "1") => ({
  GITHUB_ACTIONS: "true",
  GITHUB_EVENT_NAME: "schedule",
  GITHUB_RUN_ID: id,
  GITHUB_RUN_ATTEMPT: attempt,
  RUNNER_NAME: `runner ${id}.${attempt}`,
});
const FIRED_BY = ["--fired-by", schedule, "--time-zone", "UTC"];

onRealEngine(`holdfast run, after ${RELEASE} completed the occurrence`, (f) => {
  const cli = setupCli(() => f.gateway);

  it.each([
    ["from a crontab", ["--schedule", schedule], { TZ: "UTC" }, { TZ: "UTC" }],
    ["with an explicit occurrence", ["--occurrence", "report-29000000"], {}, {}],
    ["in another GitHub run", FIRED_BY, gitHubRun("1"), gitHubRun("2")],
  ])("skips the command %s", async (_, flags, firstEnv, secondEnv) => {
    const args = ["run", "--job", f.name(), ...flags, "--", "echo", "ran"];
    expect(await cli.run(args, { ...useRelease, env: firstEnv })).toMatchObject({ code: 0, out: "ran\n" });
    expect(await cli.run(args, { env: secondEnv })).toMatchObject({ code: 0, out: "" });
  });

  it("skips the command in a GitHub rerun, which finds its workflow run's occurrence", async () => {
    const args = ["run", "--job", f.name(), ...FIRED_BY, "--", "echo", "ran"];
    expect(await cli.run(args, { ...useRelease, env: gitHubRun("1") })).toMatchObject({ out: "ran\n" });
    expect(await cli.run(args, { env: gitHubRun("1", "2") })).toMatchObject({ code: 0, out: "" });
  });
});
