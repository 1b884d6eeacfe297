import { globSync, readFileSync } from "node:fs";
import { MODULES } from "./boundaries/modules.ts";
import { FOR_TESTS, findViolations, PLACES, placeOf } from "./boundaries/violations.ts";

// Part of `pnpm lint`. Enforces the import layering in `boundaries/modules.ts`.

const PACKAGES = new URL("../packages/", import.meta.url);

const files = globSync("**/*.{ts,tsx}", { cwd: PACKAGES, exclude: ["**/node_modules"] })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => !FOR_TESTS.test(file) && !/^\w+\/internal\.ts$/.test(file));
const nonEmpty = new Set(files.map(placeOf));
const modules = Object.keys(MODULES);

const problems = [
  ...files.flatMap((file) => findViolations(file, readFileSync(new URL(file, PACKAGES), "utf8"))),
  ...PLACES.filter((place) => !nonEmpty.has(place)).map(
    ({ path }) => `${path} is listed as a layer but has no source files.`,
  ),
  ...Object.entries(MODULES).flatMap(([module, { uses }], i) =>
    uses
      .filter((used) => !modules.slice(0, i).includes(used in MODULES ? used : (placeOf(used)?.module ?? "")))
      .map((used) => `${module} uses ${used}, which must be listed before it.`),
  ),
];
if (problems.length > 0) {
  console.error(
    `${problems.join("\n")}\nModules and their layers are defined in scripts/boundaries/modules.ts.`,
  );
  process.exitCode = 1;
}
