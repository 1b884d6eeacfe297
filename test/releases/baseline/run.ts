import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

// `npm test -- versions` runs both parts of the group. `npm test -- versions PART [ARGUMENT…]` runs one.

const SCRIPTS: Readonly<Record<string, string>> = {
  "last-release": "./last-release.ts",
  servers: "../../lua/server-versions.ts",
};
const PARTS = Object.keys(SCRIPTS);

const [named, ...args] = process.argv.slice(2);
if (named !== undefined && !PARTS.includes(named)) {
  console.error(
    `The group versions has no part ${JSON.stringify(named)}. Its parts are: ${PARTS.join(", ")}.`,
  );
  process.exit(2);
}
const statuses = (named === undefined ? PARTS : [named]).map((part) => {
  const script = fileURLToPath(new URL(SCRIPTS[part] ?? "", import.meta.url));
  return spawnSync(process.execPath, [script, ...args], { stdio: "inherit" }).status ?? 1;
});
// Only `servers` can be skipped, and it runs last, so a skip never hides a failure.
process.exitCode = statuses.find((status) => status !== 0) ?? 0;
