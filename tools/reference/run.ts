import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { argv, exit } from "node:process";
import { ROOT } from "./package-exports.ts";
import { PAGES, UPDATE_COMMAND } from "./render-pages.ts";

// `npm run check:reference` checks that the generated pages match the JSDoc. `--update` regenerates them.

const FOLDER = "docs/reference/api";
const pathOf = (file: string) => join(ROOT, FOLDER, file);

mkdirSync(pathOf("."), { recursive: true });
const outdated = [...new Set([...PAGES.keys(), ...readdirSync(pathOf("."))])].filter(
  (file) => !existsSync(pathOf(file)) || readFileSync(pathOf(file), "utf8") !== PAGES.get(file),
);

if (argv.includes("--update")) {
  for (const file of outdated) {
    const text = PAGES.get(file);
    if (text === undefined) rmSync(pathOf(file));
    else writeFileSync(pathOf(file), text);
  }
} else if (outdated.length > 0) {
  console.error(
    `These pages of ${FOLDER} are out of date: ${outdated.join(", ")}. Run \`${UPDATE_COMMAND}\`.`,
  );
  exit(1);
}
