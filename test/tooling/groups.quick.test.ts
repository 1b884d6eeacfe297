import { globSync } from "node:fs";
import { relative } from "node:path";
import { expect, it } from "vitest";
import { createVitest } from "vitest/node";
import { GROUPS } from "../support/groups.mjs";

const toPosix = (path: string) => path.replaceAll("\\", "/");
const files = globSync("**/*.test.*", { exclude: ["**/node_modules", "**/dist"] }).map(toPosix);
const folders = Object.entries(GROUPS)
  .flatMap(([group, { folders }]) => folders.map((folder) => ({ group, folder })))
  .sort((a, b) => b.folder.length - a.folder.length);

function expectedGroups(file: string): string[] {
  if (file.endsWith("-process.test.ts")) return ["timed"];
  const suffix = /\.([^./]+)\.test\.ts$/.exec(file)?.[1];
  const group = suffix ?? folders.find(({ folder }) => file.startsWith(`${folder}/`))?.group;
  return group === "timed" ? ["quick", "timed"] : [group ?? "add its folder to test/support/groups.mjs"];
}

it("Vitest runs every test file in the group that its suffix or folder selects", async () => {
  const vitest = await createVitest("test", { watch: false });
  const found = await vitest.globTestSpecifications().finally(() => vitest.close());
  const actual = found.map(({ moduleId, project }) => `${toPosix(relative(".", moduleId))}: ${project.name}`);
  const expected = files.flatMap((file) => expectedGroups(file).map((group) => `${file}: ${group}`));
  expect(files).toContain("test/tooling/groups.quick.test.ts");
  expect(actual.sort()).toEqual(expected.sort());
});

it("every folder listed in a group contains tests", () => {
  expect(folders.filter(({ folder }) => !files.some((file) => file.startsWith(`${folder}/`)))).toEqual([]);
});
