import { globSync, readFileSync } from "node:fs";
import { HOUSE } from "./rooms/house.ts";
import { FOR_TESTS, findWrongImports, PLACES, placeOf } from "./rooms/wrong-imports.ts";

// Part of `pnpm lint`. Enforces the import layering in `rooms/house.ts`.

const PACKAGES = new URL("../packages/", import.meta.url);

const files = globSync("**/*.{ts,tsx}", { cwd: PACKAGES, exclude: ["**/node_modules"] })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => !FOR_TESTS.test(file) && !/^\w+\/internal\.ts$/.test(file));
const inhabited = new Set(files.map(placeOf));
const rooms = Object.keys(HOUSE);

const problems = [
  ...files.flatMap((file) => findWrongImports(file, readFileSync(new URL(file, PACKAGES), "utf8"))),
  ...PLACES.filter((place) => !inhabited.has(place)).map(
    ({ path }) => `${path} is listed as a layer but has no source files.`,
  ),
  ...Object.entries(HOUSE).flatMap(([room, { uses }], i) =>
    uses
      .filter((used) => !rooms.slice(0, i).includes(used in HOUSE ? used : (placeOf(used)?.room ?? "")))
      .map((used) => `${room} uses ${used}, which must be listed before it.`),
  ),
];
if (problems.length > 0) {
  console.error(`${problems.join("\n")}\nModules and their layers are defined in scripts/rooms/house.ts.`);
  process.exitCode = 1;
}
