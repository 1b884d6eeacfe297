/** @module-tag nightly */

import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { freePort } from "../../../packages/dev/testing/node/free-port.ts";
import { realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { startPayments } from "../../platforms/start-example-apps.ts";
import { RUNS_ALL_TESTS } from "../../support/all-tests.ts";
import { usePackage } from "./consumer-projects.ts";

// Follows "Run the example apps" in an empty folder. test/platforms runs the apps whose tools take long to install.

const { file, newProject } = usePackage();
const page = readFileSync("docs/start/platforms/README.md", "utf8");
const commands = [...page.matchAll(/`([^`\n]+)`/g)].map(([, code = ""]) => code);
const command = (start: string) => commands.find((code) => code.startsWith(start)) ?? "false";

it.skipIf(!RUNS_ALL_TESTS || realRedis() === null)(
  "the Node example apps pay an invoice once when started as documented",
  async () => {
    await using project = await newProject();
    await using redis = await startRedisServer();
    await using payments = await startPayments();
    const shell = (line: string) => project.run("sh", "-ec", line);
    await shell(command("npm init"));
    await shell(`npm install --no-audit ${file()} ${command("tsx ")}`);
    await shell(command("cp ").replace("FOLDER", "node-servers"));
    const workerConfig = "node_modules/holdfast/examples/cloudflare-worker/wrangler.jsonc";
    expect(existsSync(join(project.folder, workerConfig)), workerConfig).toBe(true);

    for (const app of ["express", "fastify", "nest"]) {
      const port = await freePort();
      await project.write({ ".env": `REDIS_URL=${redis.url}\nPAYMENTS_URL=${payments.url}\nPORT=${port}\n` });
      const { pid, stderr } = spawn(command("npx tsx").replace("express", app), {
        cwd: project.folder,
        env: project.env,
        shell: true,
        detached: true,
      });
      let errors = "";
      stderr.on("data", (data) => (errors += data));
      const url = `http://127.0.0.1:${port}`;
      await vi.waitFor(() => expect(fetch(url), errors).resolves.toBeDefined(), 30_000);
      using _app = { [Symbol.dispose]: () => void (pid && process.kill(-pid, "SIGKILL")) };

      const pay = async () =>
        (await (await fetch(`${url}/invoices/${app}/pay`, { method: "POST" })).json()).status;
      expect((await Promise.all([pay(), pay()])).sort(), app).toEqual(["already paid", "paid"]);
    }
  },
);
