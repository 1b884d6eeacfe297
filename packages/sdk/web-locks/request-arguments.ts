import { MAX_NAME_LENGTH } from "../core/argument-limits.ts";
import type { Lock, LockMode } from "./types.ts";

export interface RequestArguments {
  readonly name: string;
  readonly mode: LockMode;
  readonly ifAvailable: boolean;
  readonly steal: boolean;
  readonly signal: AbortSignal | undefined;
  readonly callback: (lock: Lock | null) => unknown;
}

type LockRequestOptions = Omit<RequestArguments, "name" | "callback">;

/** `remainingArgs` holds the arguments after the name: the callback, optionally preceded by options. */
export function convertArguments(name: unknown, remainingArgs: readonly unknown[]): RequestArguments {
  const lockName = convertString(name, "the lock name");
  const options = convertOptions(remainingArgs.length > 1 ? remainingArgs[0] : undefined);
  const callback = remainingArgs.length > 1 ? remainingArgs[1] : remainingArgs[0];
  if (typeof callback !== "function")
    throw new TypeError(
      "request needs a callback: request(name, callback) or request(name, options, callback).",
    );
  return { name: lockName, ...options, callback: callback as RequestArguments["callback"] };
}

/** Reads the options as a Web IDL dictionary: each member once, in alphabetical order. */
function convertOptions(options: unknown): LockRequestOptions {
  if (
    options !== undefined &&
    options !== null &&
    typeof options !== "object" &&
    typeof options !== "function"
  )
    throw new TypeError("lock request options must be an object.");
  const optionValues = (options ?? {}) as Record<string, unknown>;
  const ifAvailable = Boolean(optionValues.ifAvailable);
  const mode = convertMode(optionValues.mode);
  const signal = convertSignal(optionValues.signal);
  const steal = Boolean(optionValues.steal);
  return { ifAvailable, mode, signal, steal };
}

function convertMode(value: unknown): LockMode {
  if (value === undefined) return "exclusive";
  const mode = convertString(value, "mode");
  if (mode !== "exclusive" && mode !== "shared")
    throw new TypeError(`mode must be "exclusive" or "shared", not ${JSON.stringify(mode)}.`);
  return mode;
}

/** Avoids `instanceof` because the signal may come from another realm. */
function convertSignal(value: unknown): AbortSignal | undefined {
  if (value === undefined) return undefined;
  const signal = value as AbortSignal | null;
  if (
    typeof signal?.aborted !== "boolean" ||
    typeof signal.addEventListener !== "function" ||
    typeof signal.removeEventListener !== "function"
  )
    throw new TypeError("signal must be an AbortSignal.");
  return signal;
}

function convertString(value: unknown, label: string): string {
  if (typeof value === "symbol") throw new TypeError(`${label} must not be a symbol.`);
  return String(value);
}

/** Runs the spec's checks in order. The request rejects with any error thrown here. */
export function checkArguments({ name, mode, ifAvailable, steal, signal }: RequestArguments): void {
  if (name.startsWith(RESERVED_PREFIX))
    throw notSupportedError(`lock names that start with "${RESERVED_PREFIX}" are reserved.`);
  if (steal && ifAvailable) throw notSupportedError("steal and ifAvailable cannot be used together.");
  if (steal && mode !== "exclusive") throw notSupportedError("only an exclusive lock can be stolen.");
  if (signal && (steal || ifAvailable))
    throw notSupportedError("a signal cannot be combined with steal or ifAvailable, which do not wait.");
  if (signal?.aborted) throw signal.reason;
}

function notSupportedError(message: string): DOMException {
  return new DOMException(message, "NotSupportedError");
}

/** The spec reserves this prefix, so no request can use it. */
const RESERVED_PREFIX = "-";

/**
 * Returns the name to pass to `locks`. Web Locks allows an empty name but `locks` doesn't, so the empty name becomes
 * `RESERVED_PREFIX`. Other names are unchanged.
 *
 * @throws RangeError if the name is too long. Long names aren't hashed to fit, because `query()` couldn't return the
 * original name.
 */
export function toInternalLockName(name: string): string {
  if (name.length > MAX_NAME_LENGTH)
    throw new RangeError(
      `a distributed lock name is limited to ${MAX_NAME_LENGTH} UTF-16 code units; this one has ${name.length}.`,
    );
  return name === "" ? RESERVED_PREFIX : name;
}

export function fromInternalLockName(name: string): string {
  return name === RESERVED_PREFIX ? "" : name;
}
