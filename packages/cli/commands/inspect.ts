import { HoldfastError, type Inspection } from "@holdfast/sdk";
import { taskLock } from "@holdfast/sdk/cron";
import {
  candidateOnceKeys,
  type ExplainedKey,
  hasValidKeyLength,
  keyFromLockName,
  possibleOnceKeys,
} from "@holdfast/sdk/internal";
import type { Command } from "commander";
import { type Connection, withConnection } from "../connect.ts";
import { usageError } from "../failures-and-exit-codes.ts";
import type { OnceKeys } from "../manage-once-keys.ts";
import { formatLock, lockToJson } from "../output/locks.ts";
import { formatOnceKey, onceKeyToJson } from "../output/once-keys.ts";
import { printMessage } from "../output/terminal-text.ts";
import { addOutputOptions, type OutputOptions, printOrWatch } from "./ls-and-history.ts";
import { readCallerIdentity } from "./terminal-prompts.ts";

interface InspectOptions extends OutputOptions {
  readonly request?: string;
  readonly result?: boolean;
}

const EXAMPLES = `
--request reads the caller's identity from stdin: the value that your scope function returns. If a once() key starts
with a dash, prefix it with "once:".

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
  addOutputOptions(command).action(async (name: string | undefined, options: InspectOptions) => {
    const { request } = options;
    if (name !== undefined && request === undefined)
      return withConnection(options, (connection) => showLockOrKey(connection, name, options));
    if (name !== undefined || !request) throw usageError("inspect needs either a name or --request <key>.");
    const keys = await possibleOnceKeys(await readCallerIdentity(), request);
    await withConnection(options, ({ once }) => showRequest(once, keys, options));
  });
}

const REQUEST_NOT_STORED_MESSAGE =
  "Nothing is stored for this request. If you entered the exact caller and key, the next retry will run.";

function showRequest(once: OnceKeys, keys: readonly string[], options: InspectOptions): Promise<void> {
  return printOrWatch(
    options,
    () => once.inspect(keys, { withResult: options.result ?? false }),
    (onceKeyReports) => ({ once: onceKeyReports.map(onceKeyToJson) }),
    (onceKeyReports) => onceKeyReports.map(formatOnceKey).join("\n\n") || REQUEST_NOT_STORED_MESSAGE,
  );
}

async function showLockOrKey(
  { locks, once }: Connection,
  name: string,
  options: InspectOptions,
): Promise<void> {
  // `name` can be a regular lock or a `once` key, which has a lock of its own. Normally we show the regular lock. If
  // the API key can read only the `once` key's lock, we show that one.
  const onceLockName = taskLock({ once: name });
  const canOnlyReadOnceLock =
    hasValidKeyLength(name) && !(await once.canRead(name)) && (await once.canRead(onceLockName));
  let hasWarned = false;
  function warnOnce(reason: string): void {
    if (!hasWarned) printMessage(`Can't check whether this is a once() key: ${reason}`);
    hasWarned = true;
  }

  async function readLockAndKeys(): Promise<{ lock: Inspection; reports: ExplainedKey[] }> {
    const lock = await locks.inspect(canOnlyReadOnceLock ? onceLockName : name);
    const reports = await findOnceKeys(once, name, options.result).catch((error: unknown) => {
      // Still show the lock if the `once` lookup fails. That happens if the Redis user can only read locks, or if the
      // lock service can reach only its quorum nodes. With `--result`, the lock alone would suggest that none is stored.
      if (!(error instanceof HoldfastError) || options.result) throw error;
      warnOnce(error.message);
      return [];
    });
    const isUnknownLock = lock.kind === undefined && keyFromLockName(lock.name) === undefined;
    if (isUnknownLock && !options.json && !(await once.canRead(onceLockName)))
      warnOnce("your API key doesn't have access to once() keys with this name.");
    return { lock, reports };
  }

  return printOrWatch(
    options,
    readLockAndKeys,
    ({ lock, reports }) => ({
      ...lockToJson(lock),
      ...(reports.length > 0 && { once: reports.map(onceKeyToJson) }),
    }),
    ({ lock, reports }) => formatInspection(lock, reports),
  );
}

/**
 * If there's a `once` key, the lock is shown only if it's held or has waiters. Showing the lock as "free" would suggest
 * that the next call will run.
 */
function formatInspection(lock: Inspection, onceKeyReports: readonly ExplainedKey[]): string {
  const shouldShowLock = onceKeyReports.length === 0 || lock.held || lock.waiting > 0;
  return [...onceKeyReports.map(formatOnceKey), ...(shouldShowLock ? [formatLock(lock)] : [])].join("\n\n");
}

/** Looks up the `once` keys that `name` could refer to, skipping any that the API key can't read. */
export async function findOnceKeys(
  once: OnceKeys,
  name: string,
  withResult = false,
): Promise<ExplainedKey[]> {
  const readableKeys: string[] = [];
  for (const key of candidateOnceKeys(name))
    if (await once.canRead(taskLock({ once: key }))) readableKeys.push(key);
  return once.inspect(readableKeys, { withResult });
}
