import { execFile } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { writePageModules } from "../docs/write-snippet-modules.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { deployedCompatibility } from "../support/start-built-worker.ts";
import { startWorkerd } from "../support/workerd.ts";
import { examplePath } from "./start-example-apps.ts";

// Runs the opening examples from the Bun and Workers pages in their runtimes. test/docs/fault-injection covers Node.

const TOKEN = "test-token";
const { path, write } = writePageModules(
  ["bun-server", "cloudflare-worker"].map((page) => `docs/start/platforms/${page}.md`),
);
// Use the built package.
symlinkSync(join(examplePath("node-servers"), "node_modules"), path("node_modules"));

let gateway: Gateway;
beforeAll(async () => {
  gateway = await startGateway({ port: 0, tokens: TOKEN });
});
afterAll(() => gateway.close());

const variables = () => ({ UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });
const program = (folder: string, name: string) => join(examplePath(folder), "node_modules/.bin", name);

/** Imports an example as `app`, and prints the value of the expression. */
async function call(file: string, expression: string, [runtime, ...args]: [string, ...string[]]) {
  const main = write(
    `call-${file}`,
    `import * as app from "./${file}";\nconsole.log(${expression});\nprocess.exit();`,
  );
  const env = { PATH: process.env.PATH, ...variables() };
  return (await promisify(execFile)(runtime, [...args, main], { env, timeout: 45_000 })).stdout;
}

const FETCH = "await (await app.default.fetch()).text()";
const RUNS: Record<string, (file: string) => Promise<string>> = {
  "bun.ts": (file) => call(file, FETCH, [program("bun-server", "bun")]),
  async "worker.ts"(file) {
    const modules = new Map([["index.js", await bundleApp(path(file))]]);
    const worker = await startWorkerd({
      name: "first",
      modules,
      compatibility: await deployedCompatibility(),
      env: variables(),
    });
    return fetch(worker.url)
      .then((response) => response.text())
      .finally(worker.stop);
  },
};

it.each(Object.entries(RUNS))(
  "the platform guide's first example (%s) acquires a lock",
  async (file, run) => {
    expect(await run(file)).toMatch(/^fencing token \d{16}$/m);
  },
);
