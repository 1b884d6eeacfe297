import { readdirSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { lockService } from "../../../packages/service/server/index.ts";
import { ENTRIES, ESM_ONLY } from "../../../scripts/package/entries.ts";
import { BUNDLED_FILES, BUNDLERS, bundlerCases } from "./bundlers.ts";
import {
  COMPILERS,
  compilerOptions,
  describedClient,
  inOnePackage,
  inScopedPackages,
  jestTest,
  middlewareProgram,
  type Project,
  typedProgram,
  usePackage,
} from "./projects.ts";

// Tests the package in typical projects.

const { shelf, file, newProject } = usePackage();

/** Compilation fails if any entry point's types can't be resolved. */
const everyEntry = Object.keys(ENTRIES)
  .filter((subpath) => !ESM_ONLY.has(subpath))
  .map((subpath, i) => `import type * as entry${i} from "${join("holdfast", subpath)}";\n`)
  .join("");

describe("with its aliases, and the libraries that users have themselves", () => {
  let project: Project;
  beforeAll(async () => {
    project = await newProject();
    const aliases = join(shelf().folder, "aliases");
    await shelf().run(process.execPath, join(process.cwd(), "scripts/package/aliases.ts"), aliases);
    const libraries = ["@upstash/redis@1", "ioredis", "redis", "zod@4"];
    await project.write({
      "package.json": { private: true },
      "one.ts": typedProgram(inOnePackage) + everyEntry,
      "scoped.ts": typedProgram(inScopedPackages),
      "one.test.js": jestTest("holdfast"),
      "scoped.test.js": jestTest("@holdfast/core"),
    });
    await project.run(
      "npm",
      ...["install", file(), ...readdirSync(aliases).map((alias) => join(aliases, alias))],
      ...["@types/node@22", "jest@30", "hono@4.10.0"],
      ...libraries,
      ...COMPILERS.map(({ alias, version }) => `${alias}@npm:typescript@${version}`),
    );
    return () => project[Symbol.asyncDispose]();
  });

  async function compile(compiler: string, module: string): Promise<void> {
    const tsconfig = { compilerOptions: compilerOptions(module), files: ["one.ts", "scoped.ts"] };
    await project.write({ "tsconfig.json": tsconfig });
    await project.run("node", `node_modules/${compiler}/bin/tsc`);
  }

  it("jest, without settings", () => project.run("node", "node_modules/jest/bin/jest.js"));

  const compilers = COMPILERS.flatMap(({ modules, ...one }) => modules.map((module) => ({ ...one, module })));
  it.each(compilers)("types: TypeScript $version, module $module", ({ alias, module }) =>
    compile(alias, module),
  );

  it("types: one copy of hono 5", async () => {
    await project.run("npm", "install", "hono@5");
    const copies = (await project.run("npm", "ls", "hono", "--parseable")).trim().split("\n");
    expect(new Set(copies).size).toBe(1);
    await compile("typescript-latest", "nodenext");
  });
});

it.each(["4.10.0", "5"])("the middleware works with hono %s", async (version) => {
  await using project = await newProject();
  await project.write({ "package.json": { private: true }, "app.mjs": middlewareProgram });
  await project.run("npm", "install", file(), `hono@${version}`);
  expect(await project.run("node", "app.mjs")).toContain("400 201 201 422 504 303, runs: 2");
});

describe("bundled", () => {
  let project: Project;
  beforeAll(async () => {
    project = await newProject();
    await project.write(BUNDLED_FILES);
    await project.run("npm", "install", file(), "hono@4", "zod@4", ...BUNDLERS);
    return () => project[Symbol.asyncDispose]();
  });

  it.each(Object.entries(bundlerCases))("%s", (_, bundle) => bundle(project));
});

it("types: a client made by openapi-typescript", async () => {
  const service = lockService({ redis: { url: "http://127.0.0.1", token: "t" }, operatorKey: "t" });
  await using project = await newProject();
  await project.write({
    "package.json": { private: true, type: "module" },
    "openapi.json": await (await service.request("/openapi.json")).text(),
    "client.ts": describedClient,
  });
  const tools = ["openapi-typescript@7.13.0", "openapi-fetch@0.17.0", "typescript@5.9.3"];
  await project.run("npm", "install", ...tools);
  await project.run("npx", "--no-install", "openapi-typescript", "openapi.json", "--output", "api.d.ts");
  const options = ["--strict", "--noEmit", "--module", "nodenext"];
  await project.run("npx", "--no-install", "tsc", ...options, "client.ts");
});
