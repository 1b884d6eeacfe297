import type { Target } from "../commands/target.ts";
import { invalid, originalOf } from "../errors.ts";
import { keepAlive, leave } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { nested, outermost } from "../lease/nested.ts";
import {
  type AcquireOptions,
  checkTryOptions,
  parseOptions,
  type TryAcquireOptions,
} from "../lease/options.ts";
import { acquire } from "../queue/acquire.ts";
import type { ClientContext } from "./context.ts";

/** The three ways to take a lock. Arguments are checked before any request is sent. */
export interface LockVerbs<
  Wait extends AcquireOptions = AcquireOptions,
  Try extends TryAcquireOptions = TryAcquireOptions,
> {
  /**
   * Waits in the queue and takes the lock.
   *
   * @throws LockTimeoutError when the lock was busy for `waitMs`; HoldfastError `unavailable` when the store did not
   * answer in time (a lease that it may have granted is released); the signal's reason when it aborts.
   */
  acquire(options?: Wait): Promise<Lease>;
  /**
   * Takes the lock if it is free and has no waiters; otherwise returns `null`. One request.
   *
   * @throws HoldfastError `unavailable` when the store did not answer, so `null` always means busy.
   */
  tryAcquire(options?: Try): Promise<Lease | null>;
  /**
   * Acquires the lock, runs `fn`, and releases the lock when `fn` settles. The lease is renewed meanwhile. Returns the
   * result of `fn` even if the lease was lost: `lease.signal` notifies `fn`, and the fencing token protects its writes.
   */
  request<T>(fn: (lease: Lease) => T | Promise<T>): Promise<T>;
  request<T>(options: Wait, fn: (lease: Lease) => T | Promise<T>): Promise<T>;
}

export type RequestArguments<Options, T> =
  | [fn: (lease: Lease) => T | Promise<T>]
  | [options: Options, fn: (lease: Lease) => T | Promise<T>];

/** Returns the lock for a name and a weight. Throws if one of them is not allowed. */
type TargetOf = (name: string, weight: number | undefined) => Target;

/** Creates the three methods. */
export function lockVerbs(context: ClientContext, name: string, targetOf: TargetOf): LockVerbs {
  return {
    acquire: (given) => take(context, name, targetOf, given, true, false),
    tryAcquire: (given) => take(context, name, targetOf, given, false, false),
    request: <T>(...args: RequestArguments<AcquireOptions, T>) =>
      request(context, name, targetOf, args, "request(options, fn)"),
  };
}

/** Takes the lock, waiting for it if `waits` is true; otherwise returns `null` if it is not free. */
export function take(
  context: ClientContext,
  name: string,
  targetOf: TargetOf,
  given: AcquireOptions | undefined,
  waits: true,
  renewByDefault: boolean,
): Promise<Lease>;
export function take(
  context: ClientContext,
  name: string,
  targetOf: TargetOf,
  given: TryAcquireOptions | undefined,
  waits: false,
  renewByDefault: false,
): Promise<Lease | null>;
export async function take(
  context: ClientContext,
  name: string,
  targetOf: TargetOf,
  given: AcquireOptions | undefined,
  waits: boolean,
  renewByDefault: boolean,
): Promise<Lease | null> {
  let weight: number | undefined;
  let rest = given;
  if (given !== undefined) {
    if (typeof given !== "object" || given === null || Array.isArray(given))
      throw invalid("options must be given as an object.");
    ({ weight, ...rest } = given as AcquireOptions & { weight?: number });
    if (!waits) checkTryOptions(rest as TryAcquireOptions);
  }
  const target = targetOf(name, weight);
  const options = parseOptions(rest, context.defaults, renewByDefault);
  if (options.within !== undefined) return nested(options.within, target);
  return context.closing.run(options, (open) => acquire(context.current, target, open, waits as true));
}

/** Runs the last argument under the lock. `usage` shows a correct call. */
export async function request<T>(
  context: ClientContext,
  name: string,
  targetOf: TargetOf,
  args: RequestArguments<AcquireOptions, T>,
  usage: string,
): Promise<T> {
  const fn = args.at(-1);
  if (typeof fn !== "function") throw invalid(`request needs a function as its last argument: ${usage}.`);
  let end = () => {};
  // If the caller forgets to await the result, a Worker would end this work and keep the name locked. This promise is
  // not the result, since the stack of an error only leads through promises that nothing else waits for.
  context.current.keeper.background(
    new Promise<void>((resolve) => {
      end = resolve;
    }),
  );
  try {
    const given = args.length > 1 ? (args[0] as AcquireOptions) : undefined;
    const lease = await take(context, name, targetOf, given, true, true);
    // Keep a Node process alive: `fn` may wait for `lease.signal` alone.
    const letExit = keepAlive(outermost(lease));
    try {
      return await fn(lease);
    } catch (error) {
      throw originalOf(error, lease.signal);
    } finally {
      letExit();
      await leave(lease);
    }
  } finally {
    end();
  }
}
