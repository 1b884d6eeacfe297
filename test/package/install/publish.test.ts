/** @module-tag nightly */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it, vi } from "vitest";
import { Project } from "./consumer-projects.ts";
import { startRegistry } from "./local-npm-registry.ts";

// Runs the steps in RELEASING.md against a local registry. Only a CI workflow can sign the package.

vi.setConfig({ testTimeout: 20 * 60_000, hookTimeout: 20 * 60_000 });
const REPOSITORY = "https://example.com/team/holdfast";
/** The repository's own version may be a prerelease, which wouldn't become `latest`. */
const VERSION = "98.0.0";
const TAG = `v${VERSION}`;

let project: Project;
let toRegistry: string;
beforeAll(async () => {
  const stack = new AsyncDisposableStack();
  const registry = stack.use(await startRegistry());
  project = stack.use(await Project.create({}));
  toRegistry = `--registry=${registry.url}`;
  await project.run("git", "clone", "--quiet", "--no-local", "--depth=1", process.cwd(), "release");
  await project.run("npm", "pkg", "set", "--prefix=release", `version=${VERSION}`);
  await project.run("git", "-C", "release", "add", "package.json");
  await project.write({ "package.json": { private: true }, "publisher.npmrc": registry.npmrc });
  return () => stack.disposeAsync();
});

const asPublisher = () => [toRegistry, `--userconfig=${join(project.folder, "publisher.npmrc")}`];
const publish = (tag: string, address: string, ...npmArgs: string[]) =>
  project.run("node", "release/scripts/publish.mjs", tag, address, ...asPublisher(), ...npmArgs);
const view = (field: string) => project.run("npm", "view", toRegistry, "holdfast", field);

it("publishing fails with a mismatched tag, without a repository URL, or through plain npm publish", async () => {
  await expect(publish("v99.0.0", REPOSITORY)).rejects.toThrow(`package.json has version ${VERSION}`);
  await expect(publish(TAG, "")).rejects.toThrow("repository's HTTPS URL");
  await expect(project.run("npm", "publish", "./release", ...asPublisher())).rejects.toThrow(
    "Nothing was published.",
  );
});

it("publish.mjs points README links at the release tag, and publishes a prerelease as next, not latest", async () => {
  await publish(TAG, `${REPOSITORY}.git`);
  expect(await project.run("git", "-C", "release", "status", "--porcelain")).toBe("M  package.json\n");
  await project.run("npm", "pkg", "set", "--prefix=release", "version=99.0.0-rc.1");
  // Only the dist-tag matters here, so don't build again.
  await publish("v99.0.0-rc.1", REPOSITORY, "--ignore-scripts");
  expect(await view("dist-tags.next")).toContain("99.0.0-rc.1");
  expect(await view("dist-tags.latest")).toContain(VERSION);

  await project.run("npm", "install", toRegistry, "holdfast");
  expect(await project.run("npx", "--no-install", "holdfast", "--version")).toContain(VERSION);
  expect(await view("repository.url")).toContain(`git+${REPOSITORY}.git`);
  const installed = (file: string) =>
    readFileSync(join(project.folder, "node_modules/holdfast", file), "utf8");
  expect(installed("README.md")).toContain(`](${REPOSITORY}/blob/${TAG}/docs/guarantees.md)`);
  expect(installed("README.md")).not.toMatch(/\]\((?!https:|#)/);
  for (const page of ["README.md", "docs/start/install.md"])
    expect(installed(page)).toContain("\nnpm install holdfast\n");
});
