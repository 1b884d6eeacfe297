import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { usePackage } from "./consumer-projects.ts";
import { DENO_FOLDER, filesOf, startServer, unpack } from "./platform-guide-helpers.ts";

// Runs the Deno docs' examples verbatim in a project without npm.

const { file, newProject } = usePackage();
const DENO = join(DENO_FOLDER, "deno");
const page = filesOf("deno-deploy");

async function denoProject() {
  const project = await newProject({ DENO_NO_UPDATE_CHECK: "1", NO_COLOR: "1" });
  await unpack(project, file(), page["deno/install.sh"]);
  await project.write({ "deno.json": page["deno/deno.json"] ?? "", "main.ts": page["deno/main.ts"] ?? "" });
  return project;
}

it("the first example in the Deno guide acquires a lock", async () => {
  await using project = await denoProject();
  const flags = ["--allow-net", "--allow-env", "--host", "127.0.0.1", "--port", "0"];
  await using server = await startServer(project, DENO, "serve", ...flags, "main.ts");
  expect(await (await fetch(server.url)).text()).toMatch(/^fencing token \d{16}$/);
});

it("the Deno examples pass deno check, and the vendored files pass deno lint and deno fmt", async () => {
  await using project = await denoProject();
  await project.write({
    "cron.ts": readFileSync("examples/deno-deploy/cron.ts", "utf8"),
    "wrong.ts": 'import { createLocks } from "holdfast";\n// @ts-expect-error\ncreateLocks().request(42);\n',
  });
  await project.run(DENO, "check", "--unstable-cron", ".");
  await project.run(DENO, "lint", "holdfast.js", "holdfast.d.ts");
  await project.run(DENO, "fmt", "--check", "holdfast.js", "holdfast.d.ts");
});

it("the vendored Deno module exports the same names as the npm entry points it replaces", async () => {
  await using project = await denoProject();
  const copied = await project.run(DENO, "eval", 'console.log(...Object.keys(await import("holdfast")))');
  const entries = ["", "/once", "/first", "/idempotency", "/cron", "/cron/platforms", "/memory"];
  const modules = await Promise.all(entries.map((entry) => import(`holdfast${entry}`)));
  expect(new Set(copied.trim().split(" "))).toEqual(new Set(modules.flatMap(Object.keys)));
});
