import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "../../../packages/dev/testing/node/free-port.ts";
import { tempFolder } from "../../support/temp-folder.ts";
import { PIN_DEPENDENCIES } from "./tool-versions.ts";

const registryConfig = (folder: string) => `
storage: ${folder}/storage
auth: { htpasswd: { file: ${folder}/users } }
uplinks: { npm: { url: "${process.env.npm_config_registry ?? "https://registry.npmjs.org/"}" } }
packages:
  holdfast: { access: $all, publish: $authenticated }
  "**": { access: $all, proxy: npm }
log: { type: stdout, level: error }
`;

/** Starts a local registry that proxies requests for every package except ours. */
export async function startRegistry() {
  const { path: folder, remove } = tempFolder("registry");
  const config = join(folder, "config.yaml");
  await writeFile(config, registryConfig(folder));
  const port = await freePort();
  const url = `http://127.0.0.1:${port}/`;
  // Use a separate process group, because npx runs the registry as a child.
  const args = [
    "--yes",
    PIN_DEPENDENCIES,
    "verdaccio@6.10.4",
    "--config",
    config,
    "--listen",
    `127.0.0.1:${port}`,
  ];
  const child = spawn("npx", args, { stdio: ["ignore", "ignore", "inherit"], detached: true });
  const exited = once(child, "exit");
  const response = await registerUser(url, exited);
  const { token } = (await response.json()) as { token: string };
  return {
    url,
    /** npm settings with publish permission. */
    npmrc: `registry=${url}\n//127.0.0.1:${port}/:_authToken=${token}\n`,
    async [Symbol.asyncDispose]() {
      if (child.pid) process.kill(-child.pid);
      await exited;
      remove();
    },
  };
}

/** Creates a user once the registry responds. */
async function registerUser(url: string, exited: Promise<unknown>): Promise<Response> {
  const user = { name: "publisher", password: "not-a-secret" };
  let hasExited = false;
  void exited.then(() => {
    hasExited = true;
  });
  for (const deadline = Date.now() + 120_000; ;) {
    const response = await fetch(`${url}-/user/org.couchdb.user:publisher`, {
      method: "PUT",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(user),
    }).catch(() => undefined);
    if (response?.ok) return response;
    if (hasExited || Date.now() > deadline)
      throw new Error(`the registry did not start (${response?.status})`);
    await sleep(200);
  }
}
