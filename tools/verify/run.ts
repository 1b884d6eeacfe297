import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { env } from "node:process";
import { text } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { openDatabase } from "../../packages/cli/connect.ts";
import { formatReport, type Report } from "../../packages/cli/doctor/report.ts";
import type { CheckFinding } from "../../packages/cli/doctor/run-checks.ts";
import { Failure } from "../../packages/cli/failures-and-exit-codes.ts";
import { loadEnvironment } from "../../packages/cli/load-environment.ts";
import { print } from "../../packages/cli/output/terminal-text.ts";
import { cleanUp } from "./delete-test-keys.ts";
import { MAX_COMMANDS, RESERVED_COMMANDS } from "./redis-command-budget.ts";

// `npm run verify` runs `holdfast doctor` and the store contract tests against the database configured in the
// environment, then deletes their keys. Exit codes: 0 if both pass, 1 otherwise, 2 for an invalid argument, and 78
// if the `--connection` file is invalid or conflicts with the environment.

const ROOT = join(import.meta.dirname, "../..");
const USAGE = `Usage: npm run verify -- [--connection FILE] [--max-commands NUMBER]
The number is the most billed commands: at least ${2 * RESERVED_COMMANDS}, and ${MAX_COMMANDS} unless you name another.`;

const { connection, maxCommands } = readArguments();
if (connection !== undefined) checkConnectionFile(connection);
// Ctrl-C stops the child process. This process keeps running to clean up.
const interrupted = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => interrupted.abort());

console.log(`This uses at most ${maxCommands.toLocaleString("en")} billed commands.\n`);
const report = await runDoctor();
// A failed check shouldn't hide the tests.
const contractPassed = report !== undefined && (await passesContract());
const passed = contractPassed && !report.checks.some(failsVerify);
if (contractPassed && !report.ok)
  console.log(
    passed
      ? "\nDoctor's hand-over check timed out, but the contract tests show that handoffs work."
      : "\nThe contract tests passed, but doctor didn't. Its report is at the top.",
  );
console.log(
  passed ? "\nThe database has passed all checks." : "\nThe check has failed or was stopped; see above.",
);
process.exitCode = passed ? 0 : 1;

/** Prints and returns doctor's report. There's none if it was interrupted or the settings are invalid. */
async function runDoctor(): Promise<Report | undefined> {
  const args = [
    "packages/cli/cli.ts",
    "doctor",
    "--json",
    ...(connection ? ["--connection", connection] : []),
  ];
  const output = (await runNode(args, "pipe"))?.output;
  if (!output) return undefined;
  const report: Report = JSON.parse(output);
  print(formatReport(report));
  return report;
}

function failsVerify({ check, severity, found }: CheckFinding): boolean {
  // This check has 6 seconds for about 17 round trips, so distance alone can fail it. The contract tests cover handoffs.
  return severity === "error" && !(check === "hand-over" && found === "the check timed out");
}

async function passesContract(): Promise<boolean> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "holdfast-verify-"));
  const keysFile = join(folder.path, "keys");
  writeFileSync(keysFile, "");
  const vitestArgs = ["node_modules/vitest/vitest.mjs", "run", "--config", "tools/verify/vitest.config.ts"];
  const result = await runNode(vitestArgs, "inherit", {
    VERIFY_COMMANDS: String(maxCommands - RESERVED_COMMANDS),
    VERIFY_KEYS_FILE: keysFile,
    VERIFY_CONNECTION: connection,
  });
  const database = await openDatabase(loadEnvironment(connection));
  try {
    const isClean = await cleanUp(database, readFileSync(keysFile, "utf8"));
    console.log(
      isClean ? "All its keys are deleted." : "Some of its keys may be left. They expire by themselves.",
    );
    return result?.code === 0;
  } finally {
    database.close();
  }
}

/** Runs Node with `args` and waits for it to exit. Returns `undefined` if it was interrupted. */
async function runNode(
  args: readonly string[],
  stdout: "pipe" | "inherit",
  extraEnv: NodeJS.ProcessEnv = {},
) {
  if (interrupted.signal.aborted) return undefined;
  const child = spawn(process.execPath, args, {
    cwd: ROOT,
    stdio: ["inherit", stdout, "inherit"],
    env: { ...env, ...extraEnv },
  });
  interrupted.signal.addEventListener("abort", () => child.kill());
  const [[code], output] = await Promise.all([once(child, "exit"), child.stdout && text(child.stdout)]);
  return interrupted.signal.aborted ? undefined : { code, output };
}

function checkConnectionFile(file: string): void {
  // The checks use none of your locks, and there's no --namespace flag to settle a conflict with.
  delete env.HOLDFAST_NAMESPACE;
  try {
    loadEnvironment(file);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    console.error(error.message);
    process.exit(error.exitCode);
  }
}

function readArguments() {
  try {
    const { values } = parseArgs({
      options: { connection: { type: "string" }, "max-commands": { type: "string" } },
    });
    const maxCommands = Number(values["max-commands"] ?? MAX_COMMANDS);
    if (!Number.isSafeInteger(maxCommands) || maxCommands < 2 * RESERVED_COMMANDS)
      throw new Error(`--max-commands cannot be ${values["max-commands"]}.`);
    // npm runs scripts from the repository root, regardless of where it's invoked.
    return {
      connection: values.connection && resolve(env.INIT_CWD ?? ".", values.connection),
      maxCommands,
    };
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`);
    process.exit(2);
  }
}
