import { beforeAll, expect, it } from "vitest";
import { lockProgram, serveProgram, usePackage } from "./consumer-projects.ts";

// Each installation method in docs/start/install.md.

const { staging, file, newProject } = usePackage();
const repository = () => `${staging().folder}/repository`;
beforeAll(async () => {
  // A repository with the current commit as its only branch.
  await staging().run("git", "clone", "--quiet", "--no-local", "--depth=1", process.cwd(), "repository");
  await staging().run("git", "-C", "repository", "checkout", "--quiet", "-B", "main");
});

const fromClone = () => `npm install "./$(npm pack --silent ${repository()})"`;
const WITH_OUR_NODE = ["env", `PATH=${process.env.PATH}`] as const;
const fromGit = () => `git+file://${repository()}`;

type InstallMethod = [name: string, command: () => [string, ...string[]]];

const ON_EVERY_MERGE: InstallMethod[] = [
  ["npm from a clone", () => ["sh", "-c", fromClone()]],
  ["pnpm 12 from a tarball", () => ["npx", "--yes", "pnpm@12.32.0", "add", file()]],
  [
    "Yarn 4 from a tarball",
    () => ["npx", "--yes", "@yarnpkg/cli-dist@4.18.1", "add", `holdfast@file:${file()}`],
  ],
];
/** Each of these repeats the build that the install from a clone tests. */
const GIT_INSTALLS: InstallMethod[] = [
  // npm 12 requires this flag, and npm 10 ignores it.
  ["npm from Git", () => ["npm", "install", "--allow-git=all", fromGit()]],
  // npm 12 needs a newer Node than the machine may have.
  [
    "npm 12 from Git",
    () => [...WITH_OUR_NODE, "npx", "--yes", "npm@12.2.3", "install", "--allow-git=all", fromGit()],
  ],
  ["pnpm 10 from Git", () => ["npx", "--yes", "pnpm@10.20.0", "add", "--allow-build=holdfast", fromGit()]],
  ["Yarn 1 from Git", () => ["npx", "--yes", "yarn@1.22.22", "add", fromGit()]],
  ["Bun from Git", () => ["npx", "--yes", "bun@1.4.5", "add", "--trust", fromGit()]],
];

const TITLE = "the library, CLI, and lock service work when installed with %s";
it.for(ON_EVERY_MERGE)(TITLE, installAndRun);
it.for(GIT_INSTALLS)(TITLE, { tags: "nightly" }, installAndRun);

async function installAndRun([, install]: InstallMethod): Promise<void> {
  await using project = await newProject();
  await project.write({
    "package.json": { private: true },
    ".yarnrc.yml": "nodeLinker: node-modules\n",
    "lock.mjs": lockProgram('import { createLocks, restStore } from "holdfast";'),
    "lock.cjs": lockProgram('const { createLocks, restStore } = require("holdfast");'),
    "serve.cjs": serveProgram,
  });
  await project.run(...install());
  for (const program of ["lock.mjs", "lock.cjs"])
    expect(await project.run("node", program)).toMatch(/^fence \d+$/m);
  const command = ["holdfast", "lock", "x", "--", "echo", "hi"];
  expect(await project.run("npx", "--no-install", ...command)).toMatch(/^hi$/m);
  expect(await project.run("node", "serve.cjs")).toMatch(/^served 200 200 200\nended 0/m);
}
