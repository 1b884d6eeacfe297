import type { Command } from "commander";
import { connected } from "../connect.ts";
import { usage } from "../failure.ts";
import { lockText } from "../output/locks.ts";
import { print, printable, printMessage } from "../output/text.ts";
import { confirm } from "./ask.ts";
import { type BreakOptions, forgetOnceKey, forgetRequest } from "./forget.ts";
import { findKeys } from "./inspect.ts";
import { addConnectionOptions, whole } from "./shared.ts";

interface Targets {
  readonly forget?: string;
  readonly forgetRequest?: string;
}

const EXAMPLES = `
It asks first, and then ends only the leases that it has shown: the next holder keeps the lock. With --yes it ends all
leases, or the one of --fence. The holder notices with its next request. Until then, only the fencing token stops its
writes.
A key that is running is not forgotten. --forget-request reads the request's caller from standard input: its whole
Authorization header, or what scope returns.
The lock service stores the reason; a database does not.

Examples:
  holdfast break deploy --reason 'its machine is gone'
  holdfast break deploy --reason 'incident 4711' --yes --fence 1764028800123456
  holdfast break --forget payments:evt_1 --reason 'the credits were not added'
`;

/** `holdfast break`: force-releases a lock or clears a `once` key. */
export function breakCommand(parent: Command): void {
  const command = parent
    .command("break")
    .description("end the leases of a lock, or forget a key of once")
    .argument("[name]", "the lock's name")
    .option("--forget <key>", "forget this key of once, so that its next call runs again")
    .option("--forget-request <key>", "the same for the request with this Idempotency-Key")
    .requiredOption("--reason <text>", "the reason, for the history and the audit")
    .option(
      "--fence <n>",
      "only the lease or the result with this fencing token, which inspect shows",
      whole(1, Number.MAX_SAFE_INTEGER),
    )
    .option("-y, --yes", "do not ask for confirmation")
    .option("--json", "print JSON")
    .addHelpText("after", EXAMPLES);
  addConnectionOptions(command).action(async (name: string | undefined, options: BreakOptions & Targets) => {
    const { reason, yes, forget: key, forgetRequest: requestKey } = options;
    if ([name, key, requestKey].filter((target) => target !== undefined).length !== 1)
      throw usage(
        "break needs exactly one of these: a lock's name, --forget <key> or --forget-request <key>.",
      );
    if (reason.trim() === "" || reason.length > 200) throw usage("--reason has 1 to 200 characters.");
    if (!yes && !process.stdin.isTTY)
      throw usage("There is no terminal to ask for confirmation: pass --yes.");
    if (name !== undefined) await breakName(name, options);
    if (key !== undefined) await forgetOnceKey(key, options);
    if (requestKey !== undefined) await forgetRequest(requestKey, options);
  });
}

function breakName(name: string, options: BreakOptions): Promise<void> {
  const { reason, fence, yes, json } = options;
  return connected(options, async ({ locks, breakLock, once }) => {
    let fences = fence === undefined ? undefined : [fence];
    if (!yes) {
      const shown = await locks.inspect(name);
      if (shown.held) await confirm(`${lockText(shown)}\n\nBreak "${printable(name)}"?`);
      // Another client may have acquired the lock during the prompt, so revoke only the leases shown.
      fences ??= shown.holders.map((holder) => holder.fence);
    }
    const broken = await breakLock(name, reason, fences);
    if (json) return print(JSON.stringify({ name, broken }, undefined, 2));
    if (broken) return print(printable(`Broken: "${name}".`));
    if (fences?.length) return print("Nothing was broken: that lease has ended already.");
    print(printable(`"${name}" was not held.`));
    // This is only a hint, so a failure mustn't change the exit code.
    for (const { key, state, retryStatus } of await findKeys(once, name).catch(() => []))
      if (state === "remembered" || retryStatus !== undefined)
        printMessage(`once remembers the key "${printable(key)}". To let it run again, pass it to --forget.`);
  });
}
