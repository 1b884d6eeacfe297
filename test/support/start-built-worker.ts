import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { type RunningWorker, startWorkerd, type WorkerCompatibility } from "./workerd.ts";

export type { RunningWorker } from "./workerd.ts";

const ROOT = new URL("../../", import.meta.url);

/**
 * Starts a built Worker in workerd, as `wrangler deploy` would upload it.
 *
 * @param env - The Worker's environment variables.
 * @param folder - The repository folder containing its wrangler.jsonc and build output.
 */
export async function startWorker(
  env: Record<string, string>,
  folder = "apps/worker",
): Promise<RunningWorker> {
  const projectUrl = new URL(`${folder}/`, ROOT);
  const bundle = await readFile(new URL("dist/index.js", projectUrl), "utf8").catch(() => {
    throw new Error(`${folder} is not built: npm test -- apps builds it`);
  });
  const { assets } = await readConfig(projectUrl);
  return startWorkerd({
    schedulable: true,
    name: "holdfast",
    modules: new Map([["index.js", bundle]]),
    compatibility: await deployedCompatibility(projectUrl),
    // Request logs would drown out the test output.
    env: { HOLDFAST_LOGS: "off", ...env },
    ...(assets && {
      assets: {
        binding: assets.binding,
        files: {
          directory: fileURLToPath(new URL(assets.directory, projectUrl)),
          htmlHandling: assets.html_handling,
          runWorkerFirst: assets.run_worker_first,
        },
      },
    }),
  });
}

/** Read from wrangler.jsonc, so that tests use the deployed settings. */
export async function deployedCompatibility(
  projectUrl: URL = new URL("apps/worker/", ROOT),
): Promise<WorkerCompatibility> {
  const config = await readConfig(projectUrl);
  return {
    compatibilityDate: config.compatibility_date,
    compatibilityFlags: config.compatibility_flags,
  };
}

async function readConfig(projectUrl: URL) {
  const text = await readFile(new URL("wrangler.jsonc", projectUrl), "utf8");
  return JSON.parse(text.replace(/^\s*\/\/.*$/gm, ""));
}
