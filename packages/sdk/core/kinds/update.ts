import { checkMs } from "../check.ts";
import type { ClientContext } from "../client/context.ts";
import { parseRelease, runToEnd, runUnder } from "../client/run-under.ts";
import { releaseWith, takeWith } from "../client/work.ts";
import type { LeaseCommandsOfStore } from "../commands/lease-commands.ts";
import type { ValueCommands, ValueWrite, WriteStatus } from "../commands/value-commands.ts";
import { HoldfastError, hasCode, invalid, LockLostError, withLock } from "../errors.ts";
import type { HeldLease } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { parseOptions, type RequestOptions } from "../lease/options.ts";
import { DAY_MS, MAX_NAME_LENGTH } from "../limits.ts";
import { checkName } from "../names.ts";
import { acquire } from "../queue/acquire.ts";

/** Gets the string, or `null` if there is none. Returns the new string, `null` to delete it, or `undefined` to leave it. */
export type UpdateFunction = (
  value: string | null,
  lease: Lease,
  // biome-ignore lint/suspicious/noConfusingVoidType: a function without a return value leaves the string.
) => string | null | undefined | void | Promise<string | null | undefined | void>;

/** `release: "background"` applies only if nothing is written: a write is always awaited. */
export interface UpdateOptions extends Omit<RequestOptions, "attemptId" | "within"> {
  /** The TTL of the new value. 1 to 31,536,000,000 ms (365 days). Default: the key keeps the TTL that it has. */
  readonly valueTtlMs?: number;
  /**
   * The name of the lock; all callers for a key must use the same. On a cluster it is needed for a key with a hash tag,
   * and must be that tag. Default: the key.
   */
  readonly lock?: string;
}

/** `locks.update`: the read travels with the grant, and the write with the release. */
export async function update(
  context: ClientContext,
  key: string,
  fn: UpdateFunction,
  given: UpdateOptions = {},
): Promise<string | null> {
  const { name, valueTtlMs, release, options } = parseUpdate(context, key, fn, given);
  const { values } = context.commands as LeaseCommandsOfStore;
  if (!values)
    throw invalid(
      "update needs the store of one database. A quorum and the lock service keep no values: use request, and send " +
        "the fencing token with your write.",
    );
  return runToEnd(context, async () => {
    const { work: read, ...taken } = await takeWith(context, name, options, acquire, (...request) =>
      values.acquireAndRead(key, ...request),
    );
    const lease = taken.lease as HeldLease;
    return runUnder(context, lease, release, async () => {
      if (typeof read !== "object") throw notAString(key, name);
      const value = checkResult(await fn(read.value, lease));
      if (value === undefined) return read.value;
      await writeIfHeld(values, lease, key, planWrite(read.value, value, valueTtlMs));
      return value;
    });
  });
}

function planWrite(before: string | null, value: string | null, ttlMs: number | undefined): ValueWrite {
  if (value === null) return { type: "delete" };
  if (ttlMs === undefined && before !== null) return { type: "replace", value };
  return { type: "set", value, ttlMs };
}

/** @throws HoldfastError `unknown-outcome` if the key may have been written. After any other error it was not. */
async function writeIfHeld(
  values: ValueCommands,
  lease: HeldLease,
  key: string,
  write: ValueWrite,
): Promise<void> {
  lease.checkHeld();
  const { name, fence, leaseState: state } = lease;
  /** An earlier try may have written, and have been stopped before its release. */
  let wasRetried = false;
  const onRetry = () => {
    wasRetried = true;
  };
  let status: WriteStatus;
  try {
    status = await releaseWith(lease, (held, claim, options) =>
      values.writeAndRelease(key, write, held, claim, { ...options, onRetry }),
    );
  } catch (error) {
    // A refusal may answer a repetition, since Redis clients repeat requests by themselves. But size refuses each try.
    const mayHaveRun = wasRetried || !(hasCode(error, "refused") && error.reason === "too-large");
    throw mayHaveRun ? unknownOutcome(key, name, error) : error;
  }
  if (status === "written") return;
  // The release proves the write, unless `close()` or an adopter may have released the lease without one.
  if (status === "repeated" && !state.loss && !state.isHandedOver) return;
  if (status !== "lost" || wasRetried) throw unknownOutcome(key, name);
  throw new LockLostError(name, fence, state.loss ?? (state.leftMs() > 0 ? "taken" : "expired"));
}

function parseUpdate(context: ClientContext, key: string, fn: UpdateFunction, given: UpdateOptions) {
  if (typeof key !== "string" || key.length === 0 || key.length > MAX_NAME_LENGTH || !isWellFormed(key))
    throw invalid(`update needs a key: 1 to ${MAX_NAME_LENGTH} UTF-16 units, without lone surrogates.`);
  if (typeof fn !== "function")
    throw invalid("update needs a function as its second argument: update(key, fn, options).");
  if (typeof given !== "object" || given === null || Array.isArray(given))
    throw invalid("options must be given as an object.");
  const { lock: name = key, valueTtlMs, release, ...rest } = given;
  checkName(name);
  if (valueTtlMs !== undefined) checkMs("valueTtlMs", valueTtlMs, 1, 365 * DAY_MS);
  const options = parseOptions(rest, context.defaults, true, ["valueTtlMs", "lock", "release"]);
  if (options.attemptId !== undefined || options.within !== undefined)
    throw invalid(
      "update takes no attemptId or within: its write ends a lease that no other call may share.",
    );
  return { name, valueTtlMs, release: parseRelease(context, release), options };
}

function checkResult(result: unknown): string | null | undefined {
  if (result === undefined || result === null) return result;
  if (typeof result !== "string")
    throw invalid(
      `the function of update returned a value of type ${typeof result}, so nothing was written. Return a string ` +
        "(String, JSON.stringify), null to delete the key, or undefined to leave it.",
    );
  if (!isWellFormed(result))
    throw invalid(
      "the function of update returned a lone surrogate, which Redis cannot store; nothing was written.",
    );
  return result;
}

function isWellFormed(text: string): boolean {
  return !/\p{Cs}/u.test(text);
}

function notAString(key: string, name: string): unknown {
  const message = `the key ${JSON.stringify(key)} holds another data type, and update changes strings only.`;
  return withLock(new HoldfastError("kind-mismatch", message), [name]);
}

function unknownOutcome(key: string, name: string, cause?: unknown): unknown {
  const why =
    cause instanceof HoldfastError ? cause.message : "the lease had ended when the request was answered.";
  const message = `the key ${JSON.stringify(key)} may or may not have been written; check its value in the next update before you repeat the change. Cause: ${why}`;
  return withLock(new HoldfastError("unknown-outcome", message, cause === undefined ? {} : { cause }), [
    name,
  ]);
}
