import { createInterface } from "node:readline";
import type { Command } from "commander";
import { Signalled } from "../child/signals.ts";
import { type ConnectOptions, connected } from "../connect.ts";
import { EXIT, Failure, usage } from "../failure.ts";
import { lockText } from "../output/locks.ts";
import { print, printable } from "../output/text.ts";
import { addConnectionOptions, whole } from "./shared.ts";

interface BreakOptions extends ConnectOptions {
  readonly reason: string;
  readonly fence?: number;
  readonly yes?: boolean;
  readonly json?: boolean;
}

const EXAMPLES = `
It asks first, and then ends only the leases that it has shown: the next holder keeps the lock. With --yes it ends all
leases, or the one of --fence. The holder notices with its next request. Until then, only the fencing token stops its
writes.
The lock service stores the reason in its history; a database does not.

Examples:
  holdfast break deploy --reason 'its machine is gone'
  holdfast break deploy --reason 'incident 4711' --yes --fence 1764028800123456
`;

/** `holdfast break`: breaks a lock. */
export function breakCommand(parent: Command): void {
  const command = parent
    .command("break")
    .description("end the leases of a lock")
    .argument("<name>", "the lock's name")
    .requiredOption("--reason <text>", "the reason, for the history")
    .option(
      "--fence <n>",
      "end only the lease with this fencing token, which inspect shows",
      whole(1, Number.MAX_SAFE_INTEGER),
    )
    .option("-y, --yes", "do not ask for confirmation")
    .option("--json", "print JSON")
    .addHelpText("after", EXAMPLES);
  addConnectionOptions(command).action(async (name: string, options: BreakOptions) => {
    const { reason, fence, yes, json } = options;
    if (reason.trim() === "" || reason.length > 200) throw usage("--reason has 1 to 200 characters.");
    if (!yes && !process.stdin.isTTY)
      throw usage("There is no terminal to ask for confirmation: pass --yes.");
    await connected(options, async ({ locks, breakLock }) => {
      let fences = fence === undefined ? undefined : [fence];
      if (!yes) {
        const shown = await locks.inspect(name);
        if (shown.held) await confirm(lockText(shown), name);
        // While the question was open, a lease may have ended, and another client may have got the lock.
        fences ??= shown.holders.map((holder) => holder.fence);
      }
      const broken = await breakLock(name, reason, fences);
      const free = fences?.length
        ? "Nothing was broken: that lease has ended already."
        : `"${name}" was not held.`;
      if (json) print(JSON.stringify({ name, broken }, undefined, 2));
      else print(printable(broken ? `Broken: "${name}".` : free));
    });
  });
}

async function confirm(state: string, name: string): Promise<void> {
  const asking = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await new Promise<string>((resolve, reject) => {
    asking.once("SIGINT", () => reject(new Signalled("SIGINT")));
    // Ctrl-D closes it without an answer.
    asking.once("close", () => resolve(""));
    asking.question(`${state}\n\nBreak "${printable(name)}"? [y/N] `, resolve);
  }).finally(() => asking.close());
  if (!/^y(es)?$/i.test(answer.trim())) throw new Failure(EXIT.conflict, "cancelled.");
}
