/** @module-tag nightly */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { lockProgram, type Project, usePackage } from "./consumer-projects.ts";

// Tests the package in a project with older versions of the libraries that some entry points use.

const { file, newProject } = usePackage();

const dependencies = { "@upstash/redis": "1.28.4", ioredis: "4.28.5", redis: "4.7.0", zod: "3.23.8" };
const devDependencies = { vitest: "2.1.9" };

const read = (project: Project, name: string) => readFileSync(join(project.folder, name), "utf8");

describe("Holdfast installed with npm in a project with older libraries", () => {
  let project: Project;
  /** Lists the installed packages, marking those that a production install omits. */
  const installed = () =>
    Object.entries<{ version: string; dev?: true }>(JSON.parse(read(project, "package-lock.json")).packages)
      .filter(([path]) => path !== "")
      .map(([path, { version, dev }]) => `${path}@${version}${dev ? " (development)" : ""}`);
  let before: string[];
  beforeAll(async () => {
    project = await newProject();
    await project.write({
      "package.json": {
        private: true,
        dependencies: { ...dependencies, hono: "4.0.0", fastify: "4.17.0" },
        devDependencies,
      },
    });
    await project.run("npm", "install", "--ignore-scripts");
    before = installed();
    await project.run("npm", "install", "--ignore-scripts", file());
    return () => project[Symbol.asyncDispose]();
  });

  it("adds no other packages, and doesn't move dev dependencies into production", () => {
    expect(installed().filter((one) => !one.startsWith("node_modules/holdfast@"))).toEqual(before);
  });

  it("acquires a lock", async () => {
    await project.write({ "lock.mjs": lockProgram('import { createLocks, restStore } from "holdfast";') });
    expect(await project.run("node", "lock.mjs")).toMatch(/^fence \d+$/m);
  });

  it("runs an idempotent Fastify 4 route once for a repeated request", async () => {
    await project.write({
      "route.mjs": `import fastify from "fastify";
import { idempotent } from "holdfast/idempotency/fastify";
let runs = 0;
const app = fastify().post("/orders", idempotent(async () => ({ order: ++runs }), { scope: () => "ann" }));
const headers = { authorization: "Bearer ann", "idempotency-key": crypto.randomUUID() };
const send = async () => (await app.inject({ method: "POST", url: "/orders", headers, payload: {} })).body;
console.log(await send(), await send());`,
    });
    expect(await project.run("node", "route.mjs")).toContain('{"order":1} {"order":1}');
  });

  it.each([
    ['await import("holdfast/hono")', "need zod 4"],
    ['require("holdfast/hono")', "need zod 4"],
    ['await import("holdfast/protocol")', "need zod 4"],
    [
      'require("holdfast/redis").nodeRedisStore(require("redis").createClient())',
      "node-redis client (v5 or newer)",
    ],
    [
      'require("holdfast/upstash").upstashStore(require("@upstash/redis").Redis.fromEnv())',
      "1.34.5 or newer",
    ],
  ])("fails with an error that names the required library version on %s", async (use, needs) => {
    await project.write({
      "use.cjs": `(async () => { ${use} })().catch((error) => console.log(error.message));`,
    });
    expect(await project.run("node", "use.cjs")).toContain(needs);
  });

  it("uses the project's ioredis for CLI connections", async () => {
    const command = [
      "HOLDFAST_REDIS_URL=redis://127.0.0.1:1",
      "UPSTASH_REDIS_REST_URL=",
      "UPSTASH_REDIS_REST_TOKEN=",
    ];
    await expect(project.run("env", ...command, "npx", "--no-install", "holdfast", "ls")).rejects.toThrow(
      "cannot be reached (ECONNREFUSED)",
    );
  });
});

describe.each([
  ["pnpm", "pnpm@12.32.0", ["--lockfile-only", "--strict-peer-dependencies"], "pnpm-lock.yaml"],
  ["yarn", "@yarnpkg/cli-dist@4.18.1", ["--mode=update-lockfile"], "yarn.lock"],
])("Holdfast installed with %s in a project with older libraries", (_, manager, flags, lockFile) => {
  it("causes no peer dependency conflicts, and doesn't make Vitest a production dependency", async () => {
    await using project = await newProject();
    await project.write({ "package.json": { private: true, dependencies, devDependencies } });
    const said = await project.run("npx", "--yes", manager, "add", `holdfast@file:${file()}`, ...flags);
    expect(said).not.toMatch(/unmet peer|doesn't satisfy/i);
    expect(read(project, lockFile)).toMatch(/holdfast@file/);
    expect(read(project, lockFile)).not.toMatch(/holdfast@file.*vitest/);
  });
});
