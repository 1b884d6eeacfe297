/** @module-tag nightly */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { freePort } from "../../../packages/dev/testing/node/free-port.ts";
import { withWorkerDev } from "../../support/worker-dev-server.ts";
import { usePackage } from "./consumer-projects.ts";

const { file, newProject } = usePackage();

it("a project created by holdfast init serves the dashboard under wrangler dev, and supports holdfast keys", async () => {
  await using project = await newProject();
  await project.run("npm", "install", file());
  await project.run("npx", "--no-install", "holdfast", "init");

  // The standard ports may be in use on this machine.
  const [gatewayPort, port] = [await freePort(), await freePort()];
  const settings = join(project.folder, ".dev.vars");
  writeFileSync(
    settings,
    readFileSync(settings, "utf8").replace(":8079", `:${gatewayPort}`).replace(":8787", `:${port}`),
  );
  const get = (path: string, headers = {}) => fetch(`http://localhost:${port}${path}`, { headers });
  // Without `--silent`, npm 12 adds its own notices to the output.
  const keys = (...args: string[]) =>
    project.run("npx", "--silent", "--no-install", "holdfast", "keys", ...args, "--connection", ".dev.vars");
  await withWorkerDev(project.folder, { port, gatewayPort }, async () => {
    const [, script] = /src="\.(\/assets\/[^"]+\.js)"/.exec(await (await get("/")).text()) ?? [];
    expect((await get(`${script}`)).headers.get("content-type")).toMatch(/javascript/);

    const { id, key } = JSON.parse(
      await keys("create", "--label", "web", "--scope", "locks:read", "--prefix", "tab:", "--json"),
    );
    const listLocks = async () => (await get("/v1/locks", { authorization: `Bearer ${key}` })).status;
    expect(await listLocks()).toBe(200);
    expect(await keys("list")).toContain(`${id}  "web"  locks:read  all locks`);
    await keys("revoke", id);
    expect(await listLocks()).toBe(401);
  });
});
