import { HoldfastError, type Inspection } from "@holdfast/sdk";
import { taskLock } from "@holdfast/sdk/cron";
import {
  canBeKey,
  candidateKeys,
  type ExplainedKey,
  keyOfLock,
  possibleOnceKeys,
} from "@holdfast/sdk/internal";
import type { Command } from "commander";
import { type Connection, connected } from "../connect.ts";
import { usage } from "../failure.ts";
import type { OnceKeys } from "../once-keys.ts";
import { lockJson, lockText } from "../output/locks.ts";
import { keyJson, keyText } from "../output/once-keys.ts";
import { printMessage } from "../output/text.ts";
import { addShowOptions, type ShowOptions, show } from "./ls-and-history.ts";
import { readCaller } from "./prompt.ts";

interface InspectOptions extends ShowOptions {
  readonly request?: string;
  readonly result?: boolean;
}

const EXAMPLES = `
--request reads the caller's identity from stdin: the request's full Authorization header, or the value that your
scope function returns. If a once() key starts with a dash, prefix it with "once:".

Examples:
  holdfast inspect deploy --watch 500ms
  holdfast inspect deploy --json | jq .held
  holdfast inspect payments:evt_1 --result
  holdfast inspect --request order-7
`;

export function inspectCommand(parent: Command): void {
  const command = parent
    .command("inspect")
    .description("show a lock's holders and waiters, or the stored state of a once() key")
    .argument("[name]", "lock name or once() key")
    .option("--request <key>", "look up a request by its Idempotency-Key instead of passing a name")
    .option("--result", "include the stored result of the once() key or request")
    .addHelpText("after", EXAMPLES);
  addShowOptions(command).action(async (name: string | undefined, options: InspectOptions) => {
    const { request } = options;
    if (name !== undefined && request === undefined)
      return connected(options, (connection) => showName(connection, name, options));
    if (name !== undefined || !request) throw usage("inspect needs either a name or --request <key>.");
    const keys = await possibleOnceKeys(await readCaller(), request);
    await connected(options, ({ once }) => showRequest(once, keys, options));
  });
}

const NO_REQUEST =
  "Nothing is stored for this request. If you entered the exact caller and key, the next retry will run.";

function showRequest(once: OnceKeys, keys: readonly string[], options: InspectOptions): Promise<void> {
  return show(
    options,
    () => once.inspect(keys, { withResult: options.result ?? false }),
    (reports) => ({ once: reports.map(keyJson) }),
    (reports) => reports.map(keyText).join("\n\n") || NO_REQUEST,
  );
}

async function showName({ locks, once }: Connection, name: string, options: InspectOptions): Promise<void> {
  // `name` can be a regular lock or a `once` key, which has a lock of its own. Normally we show the regular lock. If
  // the API key can read only the `once` key's lock, we show that one.
  const ownLock = taskLock({ once: name });
  const isOnlyKey = canBeKey(name) && !(await once.mayRead(name)) && (await once.mayRead(ownLock));
  let hasWarned = false;
  function warn(why: string): void {
    if (!hasWarned) printMessage(`Can't check whether this is a once() key: ${why}`);
    hasWarned = true;
  }

  async function read(): Promise<{ lock: Inspection; reports: ExplainedKey[] }> {
    const lock = await locks.inspect(isOnlyKey ? ownLock : name);
    const reports = await findKeys(once, name, options.result).catch((error: unknown) => {
      // Still show the lock if the `once` lookup fails. That happens if the Redis user can only read locks, or if the
      // lock service can reach only its quorum nodes.
      if (!(error instanceof HoldfastError)) throw error;
      warn(error.message);
      return [];
    });
    const isUnknown = lock.kind === undefined && keyOfLock(lock.name) === undefined;
    if (isUnknown && !options.json && !(await once.mayRead(ownLock)))
      warn("your API key doesn't have access to once() keys with this name.");
    return { lock, reports };
  }

  return show(
    options,
    read,
    ({ lock, reports }) => ({ ...lockJson(lock), ...(reports.length > 0 && { once: reports.map(keyJson) }) }),
    ({ lock, reports }) => nameText(lock, reports),
  );
}

/**
 * If there's a `once` key, the lock is shown only if it's held or has waiters. Showing the lock as "free" would suggest
 * that the next call will run.
 */
function nameText(lock: Inspection, reports: readonly ExplainedKey[]): string {
  const showsLock = reports.length === 0 || lock.held || lock.waiting > 0;
  return [...reports.map(keyText), ...(showsLock ? [lockText(lock)] : [])].join("\n\n");
}

/** Looks up the `once` keys that `name` could refer to, skipping any that the API key can't read. */
export async function findKeys(once: OnceKeys, name: string, withResult = false): Promise<ExplainedKey[]> {
  const allowed: string[] = [];
  for (const key of candidateKeys(name)) if (await once.mayRead(taskLock({ once: key }))) allowed.push(key);
  return once.inspect(allowed, { withResult });
}
