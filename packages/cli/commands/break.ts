import type { Command } from "commander";
import { withConnection } from "../connect.ts";
import { usageError } from "../failures-and-exit-codes.ts";
import type { LeaseSelection } from "../force-release.ts";
import { formatLock } from "../output/locks.ts";
import { escapeUnprintable, print, printMessage } from "../output/terminal-text.ts";
import { addConnectionOptions, integerParser } from "./common-options.ts";
import { type BreakOptions, forgetOnceKey, forgetRequest } from "./forget.ts";
import { findOnceKeys } from "./inspect.ts";
import { confirm } from "./terminal-prompts.ts";

interface ForgetKeyOptions {
  readonly forget?: string;
  readonly forgetRequest?: string;
}

const EXAMPLES = `
Shows the lock's leases, asks for confirmation, and revokes the leases that it had then, so a newer holder keeps the lock.
With --yes, revokes all leases, or only the one selected by --fence. The holder finds out on its next request. Until
then, only the fencing token prevents stale writes.

A once() key isn't cleared while a call with that key is running. --forget-request reads the caller's identity from
stdin: the value that your scope function returns.

The reason is recorded only if you connect through the lock service, not directly to a database.

Examples:
  holdfast break deploy --reason 'build machine crashed'
  holdfast break deploy --reason 'incident 4711' --yes --fence 1764028800123456
  holdfast break --forget payments:evt_1 --reason 'credits were not added'
`;

export function breakCommand(parent: Command): void {
  const command = parent
    .command("break")
    .description("force release a lock, or clear a once() key")
    .argument("[name]", "lock name")
    .option("--forget <key>", "clear a once() key so that the next call with that key runs again")
    .option("--forget-request <key>", "like --forget, for the request with this Idempotency-Key")
    .requiredOption("--reason <text>", "reason to record in the history and the audit log")
    .option(
      "--fence <n>",
      "only affect the lease or result with this fencing token (see holdfast inspect)",
      integerParser(1, Number.MAX_SAFE_INTEGER),
    )
    .option("-y, --yes", "skip the confirmation prompt")
    .option("--json", "output as JSON")
    .addHelpText("after", EXAMPLES);
  addConnectionOptions(command).action(
    async (name: string | undefined, options: BreakOptions & ForgetKeyOptions) => {
      const { reason, yes, forget: key, forgetRequest: requestKey } = options;
      if ([name, key, requestKey].filter((lockOrKey) => lockOrKey !== undefined).length !== 1)
        throw usageError(
          "break requires exactly one of: a lock name, --forget <key>, or --forget-request <key>.",
        );
      if (reason.trim() === "" || reason.length > 200)
        throw usageError("--reason must be 1 to 200 characters.");
      if (!yes && !process.stdin.isTTY)
        throw usageError("Can't ask for confirmation without a terminal. Pass --yes to skip the prompt.");
      if (name !== undefined) await breakNamedLock(name, options);
      if (key !== undefined) await forgetOnceKey(key, options);
      if (requestKey !== undefined) await forgetRequest(requestKey, options);
    },
  );
}

function breakNamedLock(name: string, options: BreakOptions): Promise<void> {
  const { reason, fence, yes, json } = options;
  return withConnection(options, async ({ locks, breakLock, once }) => {
    let selection: LeaseSelection = { fence };
    let wasHeld = true;
    if (!yes) {
      const inspection = await locks.inspect(name);
      const { holders, lastFence } = inspection;
      wasHeld = inspection.held;
      if (wasHeld) await confirm(`${formatLock(inspection)}\n\nForce release "${escapeUnprintable(name)}"?`);
      // Another client may have acquired the lock during the prompt, so spare later leases.
      if (fence === undefined)
        selection = holders.length > 1 ? { maxFence: lastFence } : { fence: holders[0]?.fence };
    }
    const broken = wasHeld && (await breakLock(name, reason, selection));
    if (json) return print(JSON.stringify({ name, broken }, undefined, 2));
    if (broken) return print(escapeUnprintable(`Broken: "${name}".`));
    if (selection.maxFence !== undefined)
      return print("Nothing was released: those leases have already ended.");
    if (selection.fence !== undefined) return print("Nothing was released: that lease has already ended.");
    print(escapeUnprintable(`"${name}" was not held.`));
    // Lookup errors are ignored so that this hint can't change the exit code.
    for (const { key, state, retryStatus } of await findOnceKeys(once, name).catch(() => []))
      if (state === "remembered" || retryStatus !== undefined)
        printMessage(
          `"${escapeUnprintable(key)}" is a once() key. To let it run again, clear the key with --forget.`,
        );
  });
}
