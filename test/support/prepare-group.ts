import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { TestProject } from "vitest/node";
import { watchScripts, writeScripts } from "../../scripts/lua/generate.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** Programs that npm cannot install. */
    programs: readonly string[];
    /** Turbo's tasks. */
    builds: readonly string[];
  }
}

/** Brings what a group of tests needs, however Vitest was started. */
export default function prepareGroup(project: TestProject): void {
  const { root } = project.config;
  const { programs, builds } = project.getProvidedContext();
  const env = { ...process.env, PATH: [join(root, "node_modules/.bin"), process.env.PATH].join(delimiter) };
  const options = { cwd: root, env, stdio: "inherit", shell: process.platform === "win32" } as const;

  // Tests name files from the root, wherever Vitest was started.
  process.chdir(root);
  writeScripts();
  if (project.vitest.config.watch) watchScripts();
  execFileSync("node", ["scripts/system-packages.ts", ...programs], options);
  if (builds.length === 0) return;
  // Turbo restores a cached build over what is there. The chunks of another commit would stay, and be packed.
  rmSync(join(root, "dist"), { recursive: true, force: true });
  execFileSync("turbo", ["run", ...builds, "--output-logs=errors-only"], options);
}
