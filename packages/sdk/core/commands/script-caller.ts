import { HoldfastError, recaptureStack, withLock } from "../errors.ts";
import type { Emit, Verb } from "../events.ts";
import { buildKeys } from "../names.ts";
import type { Reply, RunOptions, Script, Store } from "../store/store.ts";
import { decodeInteger, decodeKind } from "./replies.ts";

/**
 * Runs a script on the named locks' keys, followed by `moreKeys`. Rejects if a name belongs to another kind of lock or
 * to other data.
 */
export type ScriptCaller = (
  script: Script,
  during: Verb,
  names: readonly string[],
  args: readonly (string | number)[],
  options: RunOptions,
  moreKeys?: readonly string[],
) => Promise<Reply>;

export function scriptCaller(store: Store, namespace: string, emit: Emit): ScriptCaller {
  let muted = false;
  return async (script, during, names, args, options, moreKeys = []) => {
    // This is a hot path, and `flatMap` is slow.
    const keys: string[] = [];
    for (const name of names) keys.push(...buildKeys(namespace, name));
    for (const key of moreKeys) keys.push(key);
    let reply: Reply;
    try {
      reply = await store.run(script, keys, args.map(String), withEvents(options, emit, names, during));
    } catch (error) {
      throw withLock(error, names, options);
    }
    if (!Array.isArray(reply)) return reply;
    checkReadable(names, reply);
    if (reply.at(-1) !== "muted") return reply;
    if (!muted) emit?.({ type: "muted", names, during });
    muted = true;
    return reply.slice(0, -1);
  };
}

export function withEvents(
  options: RunOptions,
  emit: Emit,
  names: readonly string[],
  during: Verb,
): RunOptions {
  if (!emit) return options;
  return {
    ...options,
    onRetry(info) {
      options.onRetry?.(info);
      emit({ type: "retried", names, during, ...info });
    },
    onNotice: (notice) => emit({ names, during, ...notice }),
  };
}

const BY_NEWER_VERSION = "was last written by a newer version of Holdfast";

export function writtenByNewerVersion(subject: string): HoldfastError {
  return new HoldfastError(
    "refused",
    `${subject} ${BY_NEWER_VERSION}, in a format this client can't read. Upgrade this client.`,
  );
}

export function isUnreadable(error: unknown): boolean {
  const { code, message = "" } = (error ?? {}) as Partial<HoldfastError>;
  return code === "kind-mismatch" || (code === "refused" && message.includes(BY_NEWER_VERSION));
}

/** @throws HoldfastError if a lock's key holds other data or a record from a newer version. */
export function checkReadable(names: string | undefined | readonly string[], reply: readonly Reply[]): void {
  const [status] = reply;
  if (status !== "kind" && status !== "newer") return;
  // With multiple locks, the script appends the 1-based index of the offending one.
  const all = [names].flat();
  const name = all[Number(reply.at(-1)) - 1] ?? all[0];
  const error = status === "kind" ? kindMismatch(name, reply) : writtenByNewerVersion(JSON.stringify(name));
  throw recaptureStack(withLock(error, name === undefined ? [] : [name]), {});
}

export function kindMismatch(name: string | undefined, [, kind, capacity]: readonly Reply[]): HoldfastError {
  const used = kind
    ? `as a ${decodeKind(kind)} of capacity ${decodeInteger(capacity)}`
    : "by something that is not a lock";
  return new HoldfastError(
    "kind-mismatch",
    `${JSON.stringify(name)} is in use ${used}; choose another name or namespace.`,
  );
}
