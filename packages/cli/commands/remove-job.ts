import { createCronOver } from "@holdfast/sdk/cron";
import type { Command } from "commander";
import { type ConnectOptions, withConnection } from "../connect.ts";
import { escapeUnprintable, print } from "../output/terminal-text.ts";
import { addConnectionOptions } from "./common-options.ts";

const EXAMPLES = `
Deletes the job's history. Past occurrences are still stored, so duplicates are still skipped. If the job runs again,
it reappears in the job list.

Examples:
  holdfast remove-job nightly
`;

export function removeJobCommand(parent: Command): void {
  const command = parent
    .command("remove-job")
    .description("remove a job that is no longer scheduled so it isn't reported as missed")
    .argument("<job>", "job name")
    .addHelpText("after", EXAMPLES);
  addConnectionOptions(command).action(async (job: string, options: ConnectOptions) => {
    await withConnection(options, async ({ jobs, locks }) => {
      const removed = await createCronOver({ commands: jobs, locks }).remove(job);
      print(
        escapeUnprintable(
          removed ? `Removed: "${job}".` : `Job "${job}" not found. Run holdfast history to list jobs.`,
        ),
      );
    });
  });
}
