import { globSync, readFileSync } from "node:fs";
import { FLOORS } from "./rooms/floors.ts";
import { FOR_TESTS, findWrongImports, placeOf } from "./rooms/wrong-imports.ts";

// Part of `npm run check -- lint`: imports go one way, as `rooms/floors.ts` says.

const PACKAGES = new URL("../packages/", import.meta.url);

const files = globSync("{sdk,service,cli,dev}/**/*.{ts,tsx}", { cwd: PACKAGES })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => !FOR_TESTS.test(file));
const inhabited = new Set(files.map(placeOf));
const problems = [
  ...files.flatMap((file) => findWrongImports(file, readFileSync(new URL(file, PACKAGES), "utf8"))),
  ...FLOORS.flat()
    .filter((place) => !inhabited.has(place))
    .map((place) => `${place} has a floor, but no source file.`),
];
if (problems.length > 0) {
  console.error(`${problems.join("\n")}\nThe floors are in scripts/rooms/floors.ts.`);
  process.exitCode = 1;
}
