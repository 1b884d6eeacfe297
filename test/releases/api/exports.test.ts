import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { RELEASES } from "../tested-releases.ts";
import { compareImports } from "./compare-exports.ts";
import { isUnexplained } from "./known-changes.ts";
import { upgradedProject } from "./upgraded-project.ts";

// Checks that the packed package still exports each release's names and types.

let project: Awaited<ReturnType<typeof upgradedProject>>;
beforeAll(async () => {
  project = await upgradedProject();
});
afterAll(() => project[Symbol.asyncDispose]());

// No release imported these names, but `npm run tool -- aliases` packed them.
it.each(["memory", "idempotency", "idempotency/express", "idempotency/fastify"])(
  "@holdfast/%s still re-exports the same names as the matching holdfast entry point",
  (path) => {
    const namesOf = (name: string) =>
      execFileSync(process.execPath, ["-p", `Object.keys(require("${name}")).join()`], {
        cwd: project.folder,
        encoding: "utf8",
      });
    expect(namesOf(`@holdfast/${path}`)).toMatch(/memoryStore|idempotent/);
    expect(namesOf(`@holdfast/${path}`)).toBe(namesOf(`holdfast/${path}`));
  },
);

describe.each(RELEASES)("the exports of $name", ({ commit }) => {
  let imports: Awaited<ReturnType<typeof compareImports>>;
  beforeAll(async () => {
    imports = await compareImports(commit, project.folder);
  });

  it("every exported name still exists", () => {
    expect(imports.compared).toBeGreaterThan(400);
    expect(imports.missing).toEqual([]);
  });

  it("no exported type has an unexplained breaking change", () => {
    expect(imports.changed.filter(isUnexplained)).toEqual([]);
  });
});
