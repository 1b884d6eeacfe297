import type { Target } from "../commands/target.ts";
import { invalid, originalOf } from "../errors.ts";
import { keepAlive, leave } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { nest, outermost } from "../lease/nested.ts";
import {
  type AcquireOptions,
  checkTryOptions,
  type ParsedOptions,
  parseOptions,
  type TryAcquireOptions,
} from "../lease/options.ts";
import { acquire, tryAcquire } from "../queue/acquire.ts";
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

/** Returns what a call with this `weight` asks for. Throws if the name or the weight is not allowed. */
export type CreateTarget = (weight: number | undefined) => Target;

interface ParsedCall {
  readonly target: Target;
  readonly options: ParsedOptions;
}

/** Creates the three methods. */
export function lockVerbs(context: ClientContext, createTarget: CreateTarget): LockVerbs {
  return {
    acquire: (given) => acquireLock(context, createTarget, given),
    tryAcquire: (given) => tryAcquireLock(context, createTarget, given),
    request: <T>(...args: RequestArguments<AcquireOptions, T>) =>
      requestLock(context, createTarget, args, "request(options, fn)"),
  };
}

export async function acquireLock(
  context: ClientContext,
  createTarget: CreateTarget,
  given: AcquireOptions | undefined,
): Promise<Lease> {
  return await take(context, parseCall(context, createTarget, given, { renewByDefault: false }), acquire);
}

export async function tryAcquireLock(
  context: ClientContext,
  createTarget: CreateTarget,
  given: TryAcquireOptions | undefined,
): Promise<Lease | null> {
  if (typeof given === "object" && given !== null) checkTryOptions(given);
  return await take(context, parseCall(context, createTarget, given, { renewByDefault: false }), tryAcquire);
}

/** Runs the last argument under the lock. `usage` shows a correct call. */
export async function requestLock<T>(
  context: ClientContext,
  createTarget: CreateTarget,
  args: RequestArguments<AcquireOptions, T>,
  usage: string,
): Promise<T> {
  const fn = args.at(-1);
  if (typeof fn !== "function") throw invalid(`request needs a function as its last argument: ${usage}.`);
  const given = args.length > 1 ? (args[0] as AcquireOptions) : undefined;
  const call = parseCall(context, createTarget, given, { renewByDefault: true });
  let end = () => {};
  // If the caller forgets to await the result, a Worker would end this work and keep the name locked. This promise is
  // not the result, since the stack of an error only leads through promises that nothing else waits for.
  context.current.keeper.background(
    new Promise<void>((resolve) => {
      end = resolve;
    }),
  );
  try {
    return await runUnder(await take(context, call, acquire), fn);
  } finally {
    end();
  }
}

async function runUnder<T>(lease: Lease, fn: (lease: Lease) => T | Promise<T>): Promise<T> {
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
}

function parseCall(
  { defaults }: ClientContext,
  createTarget: CreateTarget,
  given: (AcquireOptions & { readonly weight?: number }) | undefined,
  { renewByDefault }: { readonly renewByDefault: boolean },
): ParsedCall {
  if (given !== undefined && (typeof given !== "object" || given === null || Array.isArray(given)))
    throw invalid("options must be given as an object.");
  const { weight, ...rest } = given ?? {};
  return { target: createTarget(weight), options: parseOptions(given && rest, defaults, renewByDefault) };
}

/** Takes the lock from the store by `fromStore`, unless the call is nested in a lease. */
function take<Taken>(
  context: ClientContext,
  { target, options }: ParsedCall,
  fromStore: (context: ClientContext["current"], target: Target, options: ParsedOptions) => Promise<Taken>,
): Promise<Taken | Lease> {
  if (options.within !== undefined) return nest(context.current.keeper, options.within, target);
  return context.closing.run(options, (open) => fromStore(context.current, target, open));
}
