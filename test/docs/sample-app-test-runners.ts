import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { installedPath } from "../support/install-package.ts";

/**
 * Prepares the app in `folder` and returns the Node arguments that run its tests. `variables` points to a database the
 * tests must not touch.
 */
type Runner = (folder: string, variables: Readonly<Record<string, string>>) => Promise<string[]>;

/** Installed by its runner rather than the workspace, since nothing else needs it. */
export const CLOUDFLARE_PLUGIN = "@cloudflare/vitest-plugin";

/** Runners for the docs' sample apps, keyed by folder name. Each adds the files its page omits. */
export const RUNNERS: Readonly<Record<string, Runner>> = {
  vitest: async () => [await vitestPath(), "run"],

  async gateway(folder) {
    await writeFiles(folder, {
      "vitest.config.js": 'export default { test: { globalSetup: "./lock-server.ts" } };',
      "locks.test.js": GATEWAY_TEST,
    });
    return [await vitestPath(), "run"];
  },

  async cloudflare(folder, variables) {
    await writeFiles(folder, {
      "package.json": '{ "private": true, "type": "module" }',
      "wrangler.jsonc": '{ "name": "app", "main": "src/index.ts", "compatibility_date": "2026-11-02" }',
      ".dev.vars": Object.entries(variables)
        .map(([name, value]) => `${name}=${value}\n`)
        .join(""),
      "src/store.ts": WORKER_STORE_SOURCE,
      "src/index.ts": WORKER_SOURCE,
      "src/forgotten.test.ts": UNMOCKED_STORE_TEST,
    });
    const libraries = [`${CLOUDFLARE_PLUGIN}@1.11.3`, "vitest@5.1.0"];
    await promisify(execFile)("npm", ["install", "--no-save", "--no-audit", "--no-fund", ...libraries], {
      cwd: folder,
    });
    return [join(folder, "node_modules/vitest/vitest.mjs"), "run"];
  },
};

const GATEWAY_TEST = `
import { createLocks } from "holdfast";
import { expect, test } from "vitest";

test("locks work", async () => {
  expect(await createLocks({}).request("order:42", () => "processed")).toBe("processed");
});
`;

const WORKER_STORE_SOURCE = `
import { env } from "cloudflare:workers";
import { restStore } from "holdfast";

export const store = restStore({ env });
`;

/** Without the lock, two concurrent requests would both return 1. */
const WORKER_SOURCE = `
import { waitUntil } from "cloudflare:workers";
import { createLocks } from "holdfast";
import { store } from "./store.js";

const locks = createLocks({ store, waitUntil });
let visits = 0;

export default {
  fetch: () =>
    locks.request("visits", async () => {
      const before = visits;
      await scheduler.wait(100);
      visits = before + 1;
      return new Response(String(visits));
    }),
};
`;

const UNMOCKED_STORE_TEST = `
import { waitUntil } from "cloudflare:workers";
import { createLocks } from "holdfast";
import { expect, test } from "vitest";
import { store } from "./store.js";

test("a store that was not replaced does not use the database of .dev.vars", async () => {
  await expect(createLocks({ store, waitUntil }).tryAcquire("visits")).rejects.toThrow("UPSTASH_REDIS_REST_TOKEN is not");
});
`;

async function vitestPath(): Promise<string> {
  return join(await installedPath("vitest"), "vitest.mjs");
}

async function writeFiles(folder: string, files: Readonly<Record<string, string>>): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
}
