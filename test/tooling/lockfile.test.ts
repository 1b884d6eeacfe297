import { createHash } from "node:crypto";
import { cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { Project } from "../package/install/consumer-projects.ts";
import { serve } from "../support/http-server.ts";

// Runs the real install scripts and `.ci/run` in a workspace whose only dependency comes from a local registry.

vi.setConfig({ testTimeout: 5 * 60_000 });

/** Stands in for tsx, which `prepare.mjs` imports. */
const LIBRARY = { name: "@local/tsx", version: "1.0.0", exports: { "./esm/api": "./api.mjs" } };
const SCRIPTS = ["prepare", "setup", "verify-lockfile", "workspace"].map((name) => `scripts/${name}.mjs`);
const PNPM = join(process.cwd(), "node_modules/pnpm/pnpm");
const INSTALL_COMMANDS = ["npm run setup", "npm pack"];

const integrityOf = (bytes: Uint8Array | string) =>
  `sha512-${createHash("sha512").update(bytes).digest("base64")}`;

/** Creates a workspace with a valid lockfile, nothing installed, and empty pnpm caches. */
async function createWorkspace() {
  // By default, pnpm retries a download with the wrong hash for over a minute.
  const project = await Project.create({ PATH: `${process.env.PATH}`, PNPM_CONFIG_FETCH_RETRIES: "0" });
  onTestFinished(() => project[Symbol.asyncDispose]());
  const path = (name: string) => join(project.folder, name);
  Object.assign(project.env, { XDG_CACHE_HOME: path(".cache"), XDG_DATA_HOME: path(".data") });
  await project.write({
    "package/package.json": LIBRARY,
    "package/api.mjs": "export function register() {}",
  });
  await project.run("tar", "-czf", "library.tgz", "package");
  const tarball = readFileSync(path("library.tgz"));

  const registry = { publishedAt: new Date(0), metadataRequests: 0 };
  const server = await serve((request, response) => {
    if (request.url?.endsWith(".tgz")) return void response.end(tarball);
    registry.metadataRequests++;
    const dist = { tarball: `${server.url}/@local/tsx/-/tsx-1.0.0.tgz`, integrity: integrityOf(tarball) };
    response.setHeader("content-type", "application/json").end(
      JSON.stringify({
        name: LIBRARY.name,
        "dist-tags": { latest: "1.0.0" },
        versions: { "1.0.0": { ...LIBRARY, dist } },
        time: { "1.0.0": registry.publishedAt, modified: registry.publishedAt },
      }),
    );
  });
  onTestFinished(server.stop);

  for (const file of [".ci/run", "pnpm-workspace.yaml", "test/support/groups.mjs", ...SCRIPTS])
    cpSync(file, path(file));
  const { name, version, type, packageManager, engines } = manifest;
  const { prepare, setup } = manifest.scripts;
  const scripts = { prepare, setup, build: "true", check: "true" };
  await project.write({
    ".npmrc": `@local:registry=${server.url}/\n`,
    "package.json": { name, version, type, packageManager, engines, scripts, files: [] },
    "scripts/package.json": { type, dependencies: { tsx: `npm:${LIBRARY.name}@1.0.0` } },
    "scripts/lua.ts": "",
    "scripts/package/build.ts": "",
  });
  await project.run(PNPM, "install", "--lockfile-only", "--no-frozen-lockfile");
  rmSync(path(".cache"), { recursive: true });
  registry.metadataRequests = 0;
  return {
    project,
    registry,
    lockfile: readFileSync(path("pnpm-lock.yaml"), "utf8"),
    run: (command: string) => project.run("sh", "-c", command),
    isInstalled: () => existsSync(path("scripts/node_modules/tsx/api.mjs")),
  };
}

it(".ci/run rejects a lockfile entry that was just published, and installs nothing", async () => {
  const { run, registry, isInstalled } = await createWorkspace();
  registry.publishedAt = new Date();
  await expect(run(".ci/run checks")).rejects.toThrow("MINIMUM_RELEASE_AGE_VIOLATION");
  expect(isInstalled()).toBe(false);
});

it(".ci/run verifies a lockfile again after it has been verified and installed", async () => {
  const { run, registry, isInstalled } = await createWorkspace();
  expect(await run(".ci/run checks")).toContain("2 passed, 0 failed");
  expect(isInstalled()).toBe(true);
  registry.publishedAt = new Date();
  // This deletes only the metadata, which has the old date.
  await run(`"${PNPM}" cache delete "${LIBRARY.name}"`);
  await expect(run(".ci/run checks")).rejects.toThrow("MINIMUM_RELEASE_AGE_VIOLATION");
});

it.for(INSTALL_COMMANDS)("%s installs without downloading metadata, even if CI is set", async (command) => {
  const { run, registry, isInstalled } = await createWorkspace();
  await run(`CI=true ${command}`);
  expect(isInstalled()).toBe(true);
  expect(registry.metadataRequests).toBe(0);
});

it.for(INSTALL_COMMANDS)("%s fails if a download doesn't match the lockfile's hash", async (command) => {
  const { project, lockfile, run, isInstalled } = await createWorkspace();
  await project.write({ "pnpm-lock.yaml": lockfile.replace(/sha512-[\w+/=]+/, integrityOf("other bytes")) });
  await expect(run(command)).rejects.toThrow("TARBALL_INTEGRITY");
  expect(isInstalled()).toBe(false);
  await project.write({ "pnpm-lock.yaml": lockfile });
  await run(command);
  expect(isInstalled()).toBe(true);
});

it("npm pack --silent reports its steps on stderr, and prints only the filename on stdout", async () => {
  const { run } = await createWorkspace();
  expect(await run("npm pack --silent 2>progress")).toBe(`holdfast-${manifest.version}.tgz\n`);
  expect(await run("cat progress")).toMatch(/^Installing build dependencies.*\nBuilding the package/m);
});
