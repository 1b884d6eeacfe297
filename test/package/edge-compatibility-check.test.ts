import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { codeProblems, packageProblems } from "../../scripts/check-edge-safe.ts";
import { tempFolder } from "../support/temp-folder.ts";

// `npm run check:edge` checks the package itself.

describe("the edge runtime compatibility check", () => {
  async function problemsOf(code: string, manifest: object = {}): Promise<string[]> {
    using folder = tempFolder("edge");
    mkdirSync(join(folder.path, "dist"));
    writeFileSync(join(folder.path, "dist/index.js"), code);
    const exports = { ".": "./dist/index.js" };
    const whole = { name: "sample", type: "module", sideEffects: false, exports, ...manifest };
    writeFileSync(join(folder.path, "package.json"), JSON.stringify(whole));
    const problems = await packageProblems(folder.path);
    return [...problems, ...(await codeProblems([join(folder.path, "dist/index.js")]))];
  }

  it("accepts code that mentions Node.js globals only in comments, strings, and local names", async () => {
    const code = `
      /** Not process.env, not Buffer. */
      import { helper } from "declared/sub";
      const table = new Map([["process", "node:fs"]]);
      export class Wrong extends Error { name = "Wrong"; }
      export const run = (process) => [process.env, table.get("Buffer"), { require: 1 }.require, helper()];`;
    expect(await problemsOf(code, { peerDependencies: { declared: "1.0.0" } })).toEqual([]);
  });

  it.each([
    [
      "an import of a node: module",
      `import { readFile } from "node:fs/promises"; export { readFile };`,
      "node:fs/promises",
    ],
    [
      "an import of a Node.js module without the node: prefix",
      `export const later = () => import("crypto");`,
      "crypto",
    ],
    ["an import of an undeclared dependency", `export { Hono } from "hono/tiny";`, "imports hono/tiny"],
    ["use of process", `export const isTest = () => process.env.NODE_ENV === "test";`, "uses process"],
    ["use of globalThis.process", `export const env = () => globalThis.process?.env;`, "uses process"],
    [
      "use of Buffer",
      `export const bytes = (s) => typeof Buffer === "undefined" ? s : Buffer.from(s);`,
      "uses Buffer",
    ],
    ["use of __dirname", `export const here = () => __dirname;`, "uses __dirname"],
    ["use of require", `export const load = () => require("x");`, "uses require"],
    ["use of eval", `export const run = (code) => eval(code);`, "uses eval"],
    ["a timer started on import", `setInterval(() => {}, 1000); export const a = 1;`, "runs code on import"],
    ["a random value generated on import", `export const id = crypto.randomUUID();`, "runs code on import"],
    [
      "a global modified on import",
      `Array.prototype.last = function () {}; export const a = 1;`,
      "runs code on import",
    ],
  ])("reports %s", async (_what, code, problem) => {
    expect((await problemsOf(code)).join("\n")).toContain(problem);
  });

  it('reports a package.json that has dependencies or lacks "sideEffects": false', async () => {
    const code = "export const a = 1;";
    expect(await problemsOf(code, { sideEffects: true })).toEqual([
      'package.json does not set "sideEffects": false',
    ]);
    expect(await problemsOf(code, { dependencies: { tiny: "1.0.0" } })).toEqual([
      "tiny would be installed as a dependency",
    ]);
  });

  it("reports a package whose exported file hasn't been built", async () => {
    const missing = { ".": "./dist/other.js" };
    expect((await problemsOf("", { exports: missing })).join()).toContain("is not built");
  });
});
