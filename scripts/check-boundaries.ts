import { globSync, readFileSync } from "node:fs";
import {
  findLayerEntry,
  findViolations,
  LAYER_ENTRIES,
  TEST_FILE_PATTERN,
} from "./boundaries/import-violations.ts";
import { MODULES } from "./boundaries/module-layers.ts";

// Part of `pnpm lint`. Enforces the import layering in `boundaries/module-layers.ts`.

const PACKAGES = new URL("../packages/", import.meta.url);

const files = globSync("**/*.{ts,tsx}", { cwd: PACKAGES, exclude: ["**/node_modules"] })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => !TEST_FILE_PATTERN.test(file) && !/^\w+\/internal\.ts$/.test(file));
const usedLayerEntries = new Set(files.map(findLayerEntry));
const modules = Object.keys(MODULES);

const problems = [
  ...files.flatMap((file) => findViolations(file, readFileSync(new URL(file, PACKAGES), "utf8"))),
  ...LAYER_ENTRIES.filter((layerEntry) => !usedLayerEntries.has(layerEntry)).map(
    ({ path }) => `${path} is listed as a layer but has no source files.`,
  ),
  ...Object.entries(MODULES).flatMap(([module, { uses }], i) =>
    uses
      .filter(
        (dependency) =>
          !modules
            .slice(0, i)
            .includes(dependency in MODULES ? dependency : (findLayerEntry(dependency)?.module ?? "")),
      )
      .map((dependency) => `${module} uses ${dependency}, which must be listed before it.`),
  ),
];
if (problems.length > 0) {
  console.error(
    `${problems.join("\n")}\nModules and their layers are defined in scripts/boundaries/module-layers.ts.`,
  );
  process.exitCode = 1;
}
