import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

// Deprecated: use `holdfast keys`, which doesn't need a clone. This runs it from source for existing callers of
// `node scripts/keys.ts`, and exits with 1 on any failure.

if (!existsSync(join(import.meta.dirname, "../packages/cli/node_modules")))
  execFileSync(process.execPath, [join(import.meta.dirname, "setup.mjs")], {
    stdio: ["ignore", 2, 2],
  });
const { run } = await import("../packages/cli/commander-program.ts");

// The old script also accepted --url and --tenant before the command.
const args = process.argv.slice(2);
const commandIndex = args.findIndex(
  (arg, i) => !arg.startsWith("-") && !/^--[\w-]+$/.test(args[i - 1] ?? ""),
);
const reorderedArgs = commandIndex < 0 ? args : [...args.splice(commandIndex, 1), ...args];
process.exitCode = (await run(["keys", ...reorderedArgs], "0.0.0")) === 0 ? 0 : 1;
