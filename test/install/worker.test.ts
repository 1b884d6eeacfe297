import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { userEnvironment } from "../support/installed.ts";
import { isListening } from "../support/processes.ts";
import { usePackage } from "./projects.ts";

const { file, newProject } = usePackage();

it("three commands lead from an empty folder to the dashboard under wrangler dev, and holdfast keys works there", async () => {
  await using project = await newProject();
  await project.run("npm", "install", file());
  await project.run("npx", "--no-install", "holdfast", "init");

  // The standard ports may be in use on this machine.
  const [gatewayPort, port, inspectorPort] = [await freePort(), await freePort(), await freePort()];
  const settings = join(project.folder, ".dev.vars");
  writeFileSync(
    settings,
    readFileSync(settings, "utf8").replace(":8079", `:${gatewayPort}`).replace(":8787", `:${port}`),
  );
  const dev = spawn(
    "npm",
    ["run", "dev", "--", "--port", `${port}`, "--inspector-port", `${inspectorPort}`],
    {
      cwd: project.folder,
      // With the Node of this workspace, since wrangler needs 22 or newer.
      env: { ...userEnvironment(), WRANGLER_SEND_METRICS: "false", WRANGLER_WRITE_LOGS: "false" },
      stdio: ["ignore", "ignore", "inherit"],
      detached: true,
    },
  );
  const ended = once(dev, "close");
  const get = (path: string, headers = {}) => fetch(`http://localhost:${port}${path}`, { headers });
  const keys = (...args: string[]) =>
    project.run("npx", "--no-install", "holdfast", "keys", ...args, "--connection", ".dev.vars");
  try {
    await vi.waitFor(async () => expect((await get("/healthz")).status).toBe(200), {
      timeout: 120_000,
      interval: 250,
    });
    const [, script] = /src="\.(\/assets\/[^"]+\.js)"/.exec(await (await get("/")).text()) ?? [];
    expect((await get(`${script}`)).headers.get("content-type")).toMatch(/javascript/);

    const { id, key } = JSON.parse(await keys("create", "--label", "web", "--scope", "locks:read", "--json"));
    const listLocks = async () => (await get("/v1/locks", { authorization: `Bearer ${key}` })).status;
    expect(await listLocks()).toBe(200);
    expect(await keys("list")).toContain(`${id}  "web"  locks:read  all names`);
    await keys("revoke", id);
    expect(await listLocks()).toBe(401);
  } finally {
    // Ctrl-C.
    if (dev.pid && dev.exitCode === null) process.kill(-dev.pid, "SIGINT");
    await ended;
  }
  await vi.waitFor(
    async () => expect([await isListening(port), await isListening(gatewayPort)]).toEqual([false, false]),
    15_000,
  );
});
