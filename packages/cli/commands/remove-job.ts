import { createCronOver } from "@holdfast/sdk/cron";
import type { Command } from "commander";
import { type ConnectOptions, connected } from "../connect.ts";
import { print, printable } from "../output/text.ts";
import { addConnectionOptions } from "./shared.ts";

const EXAMPLES = `
Its history is deleted. Its occurrences are still remembered, and its next run lists it again.

Examples:
  holdfast remove-job nightly
`;

/** `holdfast remove-job`: stops missed-run alerts for a job that's no longer scheduled. */
export function removeJobCommand(parent: Command): void {
  const command = parent
    .command("remove-job")
    .description("remove a job that is no longer scheduled, so that it does not count as missed")
    .argument("<job>", "the job's name")
    .addHelpText("after", EXAMPLES);
  addConnectionOptions(command).action(async (job: string, options: ConnectOptions) => {
    await connected(options, async ({ jobs, locks }) => {
      const removed = await createCronOver({ commands: jobs, locks }).remove(job);
      print(
        printable(removed ? `Removed: "${job}".` : `There is no job "${job}". holdfast history lists them.`),
      );
    });
  });
}
