import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { TestProject } from "vitest/node";
import { writeScripts } from "../../scripts/lua/generate-script-modules.ts";
import { PACKED_DIR } from "./pack-package.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** Programs that npm cannot install. */
    programs: readonly string[];
    /** Turbo's tasks. */
    builds: readonly string[];
    /** In watch mode, the linker or build error that preceded this run. */
    whyUnprepared?: string | undefined;
  }
}

/** Sets up a test group's prerequisites, regardless of how Vitest was started. Runs before each rerun in watch mode. */
export default function prepareGroup(project: TestProject): void {
  preparePrerequisites(project);
  project.onTestsRerun((files) => {
    if (!files.some((file) => file.project === project)) return;
    try {
      preparePrerequisites(project);
      project.provide("whyUnprepared", undefined);
    } catch (error) {
      // Throwing here would stop watch mode, so `require-fresh-build.ts` throws in each test file instead.
      project.provide("whyUnprepared", String(error));
    }
  });
}

function preparePrerequisites(project: TestProject): void {
  const { root } = project.config;
  const { programs, builds } = project.getProvidedContext();
  const env = { ...process.env, PATH: [join(root, "node_modules/.bin"), process.env.PATH].join(delimiter) };
  const options = { cwd: root, env, stdio: "inherit", shell: process.platform === "win32" } as const;

  // Tests use paths relative to the repository root.
  process.chdir(root);
  // Vitest doesn't watch generated files and would keep stale copies.
  for (const file of writeScripts()) project.vitest.invalidateFile(file.replaceAll("\\", "/"));
  execFileSync("node", ["scripts/system-packages.ts", ...programs], options);
  if (builds.length === 0) return;
  // Turbo restores cached builds over existing files, so another commit's chunks would remain and get packed.
  rmSync(join(root, "dist"), { recursive: true, force: true });
  // Don't write to the cache in watch mode. If a file changes mid-build, Turbo would cache the output under the old
  // hash.
  const cacheFlags = project.vitest.config.watch ? ["--cache=local:r"] : [];
  execFileSync("turbo", ["run", ...builds, ...cacheFlags, "--output-logs=errors-only"], options);
  rmSync(PACKED_DIR, { recursive: true, force: true });
  execFileSync("node", ["scripts/check-built-lua.ts"], options);
}
