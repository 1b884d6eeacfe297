import { TASK_LIMITS } from "@holdfast/sdk/cron";
import {
  type ForgetResult,
  hasValidKeyLength,
  keyFromLockName,
  NOT_FORGOTTEN_MESSAGES,
  possibleOnceKeys,
} from "@holdfast/sdk/internal";
import { type ConnectOptions, withConnection } from "../connect.ts";
import { EXIT, Failure, usageError } from "../failures-and-exit-codes.ts";
import type { OnceKeys } from "../manage-once-keys.ts";
import { formatOnceKey } from "../output/once-keys.ts";
import { escapeUnprintable, print, printMessage } from "../output/terminal-text.ts";
import { confirm, readCallerIdentity } from "./terminal-prompts.ts";

// Implements `holdfast break --forget` and `--forget-request`. Without these flags, `break` never clears a key.

export interface BreakOptions extends ConnectOptions {
  readonly reason: string;
  readonly fence?: number;
  readonly yes?: boolean;
  readonly json?: boolean;
}

export async function forgetOnceKey(key: string, options: BreakOptions): Promise<void> {
  if (!hasValidKeyLength(key))
    throw usageError(`A once() key must be 1 to ${TASK_LIMITS.keyLength} characters.`);
  const forgetResult = await withConnection(options, ({ once }) => confirmAndForget(once, key, options));
  if (forgetResult === "free" && keyFromLockName(key) !== undefined)
    printMessage('Omit the "once:" prefix unless your application includes it in the key.');
  reportResult(key, forgetResult, options);
}

export async function forgetRequest(requestKey: string, options: BreakOptions): Promise<void> {
  if (requestKey === "") throw usageError("--forget-request needs the request's Idempotency-Key.");
  const keys = await possibleOnceKeys(await readCallerIdentity(), requestKey);
  await withConnection(options, async ({ once }) => {
    // Ignore keys in the `failed` state, because they don't block retries. With nested idempotency wrappers, the outer
    // one leaves such a key when the inner one handles the request.
    const matchingKeys = (await once.inspect(keys))
      .filter(({ state }) => state !== "failed")
      .map(({ key }) => key);
    const [key] = matchingKeys;
    if (matchingKeys.length > 1)
      throw new Failure(
        EXIT.conflict,
        `Multiple requests match, so nothing was cleared. Pass one of their keys to --forget:\n${matchingKeys.join("\n")}`,
      );
    reportResult(
      key ?? null,
      key === undefined ? "free" : await confirmAndForget(once, key, options),
      options,
    );
  });
}

async function confirmAndForget(
  once: OnceKeys,
  key: string,
  { reason, fence, yes }: BreakOptions,
): Promise<ForgetResult> {
  if (yes) return once.forget(key, reason, fence);
  const [storedKey] = await once.inspect([key]);
  if (!storedKey) return "free";
  if (storedKey.state === "running") return "running";
  await confirm(
    `${formatOnceKey(storedKey)}\n\nClear "${escapeUnprintable(key)}" so that the next call runs again?`,
  );
  // Clear only the attempt that was shown, because another call may have used the key during the prompt.
  return once.forget(key, reason, fence ?? storedKey.fence ?? undefined);
}

/** @throws Failure if the key still blocks the next call. */
function reportResult(key: string | null, state: ForgetResult, { json }: BreakOptions): void {
  if (json) print(JSON.stringify({ key, state }, undefined, 2));
  if (state === "running" || state === "changed")
    throw new Failure(EXIT.conflict, NOT_FORGOTTEN_MESSAGES[state]);
  if (json) return;
  print(
    state === "free"
      ? NOT_FORGOTTEN_MESSAGES.free
      : escapeUnprintable(`Forgotten: "${key}". The next call will run again.`),
  );
}
