import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { TestProject } from "vitest/node";
import { writeScripts } from "../../scripts/lua/generate.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** Programs that npm cannot install. */
    programs: readonly string[];
    /** Turbo's tasks. */
    builds: readonly string[];
    /** In watch mode, the error of the linker or the build before this run. */
    whyUnprepared?: string | undefined;
  }
}

/** Brings what a group of tests needs, however Vitest was started. In watch mode, it does so again before each run. */
export default function prepareGroup(project: TestProject): void {
  prepare(project);
  project.onTestsRerun((files) => {
    if (!files.some((file) => file.project === project)) return;
    try {
      prepare(project);
      project.provide("whyUnprepared", undefined);
    } catch (error) {
      // An error here would end the watching, so `refuse-unprepared.ts` throws it in each file.
      project.provide("whyUnprepared", String(error));
    }
  });
}

function prepare(project: TestProject): void {
  const { root } = project.config;
  const { programs, builds } = project.getProvidedContext();
  const env = { ...process.env, PATH: [join(root, "node_modules/.bin"), process.env.PATH].join(delimiter) };
  const options = { cwd: root, env, stdio: "inherit", shell: process.platform === "win32" } as const;

  // Tests name files from the root, wherever Vitest was started.
  process.chdir(root);
  // Vitest does not watch what is generated, and would keep its copy of it.
  for (const file of writeScripts()) project.vitest.invalidateFile(file.replaceAll("\\", "/"));
  execFileSync("node", ["scripts/system-packages.ts", ...programs], options);
  if (builds.length === 0) return;
  // Turbo restores a cached build over what is there. The chunks of another commit would stay, and be packed.
  rmSync(join(root, "dist"), { recursive: true, force: true });
  // In watch mode, files are saved during the build, which turbo would cache under the hash of their earlier contents.
  const cache = project.vitest.config.watch ? ["--cache=local:r"] : [];
  execFileSync("turbo", ["run", ...builds, ...cache, "--output-logs=errors-only"], options);
  execFileSync("node", ["scripts/check-built-lua.ts"], options);
}
