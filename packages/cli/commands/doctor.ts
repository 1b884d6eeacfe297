import type { Command } from "commander";
import { listenToSignals } from "../child/signals.ts";
import { type ConnectOptions, openDatabase } from "../connect.ts";
import { commands, hashing, keyLocking, listing, scripts } from "../doctor/checks/commands.ts";
import { firstDuplicate, jobDuplicate, onceDuplicate } from "../doctor/checks/duplicates.ts";
import { cost, handOver } from "../doctor/checks/handover.ts";
import { lifetimes } from "../doctor/checks/key-ttls.ts";
import { requestSize, scriptLimit } from "../doctor/checks/limits.ts";
import { replicas, slots } from "../doctor/checks/nodes.ts";
import { readRegions } from "../doctor/checks/read-regions.ts";
import { scriptErrors } from "../doctor/checks/script-errors.ts";
import { scriptMemory } from "../doctor/checks/script-memory.ts";
import { clock, connection, eviction } from "../doctor/checks/server.ts";
import { channels, wakeUps } from "../doctor/checks/wake-ups.ts";
import type { Check } from "../doctor/finding.ts";
import { createReport, reportText } from "../doctor/report.ts";
import { examine } from "../doctor/run-checks.ts";
import { environment } from "../environment.ts";
import { EXIT } from "../failure.ts";
import { print } from "../output/text.ts";
import { addConnectionOptions, type Given } from "./common-options.ts";

/** In report order. The first check opens the connection. */
const CHECKS: readonly Check[] = [
  connection,
  scripts,
  commands,
  scriptErrors,
  lifetimes,
  hashing,
  channels,
  keyLocking,
  slots,
  eviction,
  replicas,
  readRegions,
  clock,
  listing,
  requestSize,
  scriptMemory,
  scriptLimit,
  wakeUps,
  handOver,
  onceDuplicate,
  jobDuplicate,
  firstDuplicate,
  cost,
];

interface DoctorOptions extends ConnectOptions {
  readonly scriptLimit?: boolean;
  readonly json?: boolean;
}

const EXAMPLES = `
The checks take a few seconds (20 at most) and about 100 requests (300 billed commands). All test data is deleted
afterward, and the report contains no tokens, passwords, or addresses.

Exits with 0 if locks work with this database, or 1 if something needs to be fixed.

Examples:
  holdfast doctor
  holdfast doctor --json | jq '.checks[] | select(.status != "fine")'
`;

export function doctorCommand(parent: Command, given: Given): void {
  const command = parent
    .command("doctor")
    .description("check whether the database supports locks, and suggest fixes")
    .option(
      "--script-limit",
      "measure the server's script time limit (blocks the database for up to 400ms at a time)",
    )
    .option("--json", "output as JSON")
    .addHelpText("after", EXAMPLES);
  addConnectionOptions(command).action(async (options: DoctorOptions) => {
    const { connection, scriptLimit = false, json } = options;
    const env = environment(connection);
    const namespace = options.namespace || env.HOLDFAST_NAMESPACE || "holdfast";
    using signals = listenToSignals();
    const database = await openDatabase(env);
    try {
      const examination = await examine(database, CHECKS, {
        namespace,
        scriptLimit,
        signal: signals.waiting,
      });
      const report = createReport(database, examination, given.version);
      print(json ? JSON.stringify(report, undefined, 2) : reportText(report));
      given.end(report.ok ? 0 : EXIT.conflict);
    } finally {
      database.close();
    }
  });
}
