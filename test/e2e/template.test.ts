import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { installPackage } from "../support/installed.ts";
import { ROOT } from "./start-run.ts";

// The folder that `holdfast init` and `npm create cloudflare -- --template` copy: this repository's Worker with the package `holdfast`.

const WORKER = join(ROOT, "apps/worker");
const read = (file: string) => readFileSync(join(WORKER, file), "utf8");

let project: string;
beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), "holdfast-template-"));
  cpSync(join(WORKER, "template"), project, { recursive: true });
  // The steps that create-cloudflare performs with a template.
  const config = join(project, "wrangler.jsonc");
  writeFileSync(config, readFileSync(config, "utf8").replace("<WORKER_NAME>", "locks"));
  const { dependencies } = JSON.parse(read("template/package.json"));
  await installPackage(project, Object.keys(dependencies));
}, 60_000);
afterAll(() => rmSync(project, { recursive: true, force: true }));

it("has the settings and versions that are tested", () => {
  expect(read("template/wrangler.jsonc")).toBe(
    read("wrangler.jsonc")
      .replace('"name": "holdfast"', '"name": "<WORKER_NAME>"')
      .replace("template/src", "src"),
  );
  const { dependencies, devDependencies } = JSON.parse(read("template/package.json"));
  const tested = JSON.parse(readFileSync(join(ROOT, "packages/package.json"), "utf8")).dependencies;
  for (const [name, version] of Object.entries(dependencies)) expect(tested[name], name).toBe(version);
  expect(devDependencies.wrangler).toBe(JSON.parse(read("package.json")).devDependencies.wrangler);
});

it("can be deployed, once the package holdfast is installed", async () => {
  const wrangler = join(WORKER, "node_modules/wrangler/bin/wrangler.js");
  const { stdout, stderr } = await promisify(execFile)(
    process.execPath,
    [wrangler, "deploy", "--dry-run", "--outdir", "out"],
    {
      cwd: project,
      env: { ...process.env, WRANGLER_SEND_METRICS: "false", WRANGLER_WRITE_LOGS: "false" },
    },
  );
  expect(`${stdout}${stderr}`).not.toMatch(/warning/i);
  expect(readFileSync(join(project, "out/index.js"), "utf8")).toContain("holdfast");
}, 120_000);
