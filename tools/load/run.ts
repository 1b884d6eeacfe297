import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { redisServerPath } from "../../packages/dev/testing/node/index.ts";
import { createShutdownSignal } from "../../scripts/start/demo-report.ts";
import { runLoadTest } from "./load.ts";
import { type LoadOptions, readOptions, USAGE } from "./options.ts";
import { formatReport, formatSample } from "./report.ts";

// Entry point for `npm run load` and `npm run load -- --soak`.

/** Extra time for startup, comparison, going idle, and key expiration. A run that exceeds it has hung. */
const EXTRA_TIME_MS = 10 * 60_000;

const stopSignal = createShutdownSignal();
process.exit(await main());

async function main(): Promise<number> {
  let options: LoadOptions | "help";
  try {
    options = readOptions(process.argv.slice(2));
    if (options !== "help" && options.redisServer && redisServerPath() === null)
      throw new Error("--redis-server needs redis-server on the PATH.");
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n\n${USAGE}`);
    return 2;
  }
  if (options === "help") {
    process.stdout.write(USAGE);
    return 0;
  }
  const watchdog = setTimeout(() => process.exit(1), options.minutes * 60_000 + EXTRA_TIME_MS);
  watchdog.unref();
  try {
    return await run(options);
  } catch (error) {
    if (stopSignal.aborted) return 130;
    process.stderr.write(`${error instanceof Error ? error.stack : error}\n`);
    return 1;
  }
}

async function run(options: LoadOptions): Promise<number> {
  const report = await runLoadTest(options, stopSignal, {
    onSample: (sample) => process.stderr.write(`${formatSample(sample)}\n`),
  });
  const file = options.report;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${JSON.stringify(report, null, 2)}\n`);
  process.stdout.write(`\n${formatReport(report)}\n\nAll figures are in ${file}.\n`);
  return report.problems.length === 0 ? 0 : 1;
}
