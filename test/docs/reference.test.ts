import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { type PublicName, readPublicApi } from "./public-api.ts";

// The reference is generated from JSDoc, so a name without a comment is missing from the manual.

const ROOT = join(import.meta.dirname, "../..");
const INDEX = join("docs", "reference", "README.md");

let api: PublicName[];
beforeAll(() => {
  api = readPublicApi();
});

it("every public name, method and option has JSDoc", () => {
  const checked = api.filter(({ needsComment }) => needsComment);
  const missing = checked.filter(({ hasComment }) => !hasComment);
  expect(checked.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["createLocks", "Election.observe", "RequestOptions.ttlMs"]),
  );
  // A member that several types inherit is named once.
  expect([...new Map(missing.map(({ place, name }) => [place, `${place} ${name}`])).values()]).toEqual([]);
});

it("every name that a page links to the reference is public", () => {
  const linked = globSync(["README.md", "docs/**/*.md"], { cwd: ROOT }).flatMap((page) =>
    [...readFileSync(join(ROOT, page), "utf8").matchAll(/\[`([\w.]+)(?:\(\))?`\]\(([^)#]+)\)/g)]
      .filter(([, , path = ""]) => join(dirname(page), path) === INDEX)
      .map(([, name]) => ({ page, name })),
  );
  expect(linked).toContainEqual({ page: INDEX, name: "createLocks" });
  expect(linked.filter((link) => !api.some(({ name }) => name === link.name))).toEqual([]);
});
