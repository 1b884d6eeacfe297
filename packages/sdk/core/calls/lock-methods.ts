import type { Target } from "../commands/attempt-types.ts";
import { invalid } from "../errors.ts";
import {
  type AcquireOptions,
  checkTryAcquireOptions,
  type ParsedOptions,
  parseOptions,
  type RequestOptions,
  type TryAcquireOptions,
} from "../lease/acquire-options.ts";
import type { Lease } from "../lease/lease.ts";
import { createNestedLease } from "../lease/nested.ts";
import { acquire, tryAcquire } from "../queue/acquire.ts";
import { checkObject } from "../validate-arguments.ts";
import type { ClientContext } from "./client-context.ts";
import { parseReleaseMode, runToCompletion, runUnderLease } from "./run-under-lease.ts";

/**
 * The three methods for acquiring a lock. Arguments are validated before any request is sent. `Wait` stands for
 * {@link AcquireOptions}, and `Try` for {@link TryAcquireOptions}.
 */
export interface LockVerbs<
  Wait extends AcquireOptions = AcquireOptions,
  Try extends TryAcquireOptions = TryAcquireOptions,
> {
  /**
   * Acquires the lock, waiting in the queue if necessary.
   *
   * @throws LockTimeoutError if the lock stays busy for `waitMs`; HoldfastError `unavailable` if the store doesn't
   * respond in time (any lease it may have granted is released); or the signal's reason on abort.
   */
  acquire(options?: Wait): Promise<Lease>;
  /**
   * Acquires the lock if it's free and has no waiters, or returns `null`. Normally sends one request.
   *
   * @throws HoldfastError `unavailable` if the store doesn't respond, so `null` always means the lock is busy.
   */
  tryAcquire(options?: Try): Promise<Lease | null>;
  /**
   * Acquires the lock, runs `fn` while renewing the lease, and releases the lock when `fn` settles. Returns `fn`'s
   * result even if the lease was lost: `lease.signal` notifies `fn`, and the fencing token protects its writes.
   */
  request<T>(fn: (lease: Lease) => T | Promise<T>): Promise<T>;
  request<T>(options: Wait & RequestOptions, fn: (lease: Lease) => T | Promise<T>): Promise<T>;
}

export type RequestArguments<Options, T> =
  | [fn: (lease: Lease) => T | Promise<T>]
  | [options: Options, fn: (lease: Lease) => T | Promise<T>];

/** Throws if the name or weight is invalid. */
export type CreateTarget = (weight: number | undefined) => Target;

interface ParsedCall {
  readonly target: Target;
  readonly options: ParsedOptions;
}

export function createLockMethods(context: ClientContext, createTarget: CreateTarget): LockVerbs {
  return {
    acquire: (inputOptions) => acquireLock(context, createTarget, inputOptions),
    tryAcquire: (inputOptions) => tryAcquireLock(context, createTarget, inputOptions),
    request: <T>(...args: RequestArguments<RequestOptions, T>) =>
      requestLock(context, createTarget, args, "request(options, fn)"),
  };
}

export async function acquireLock(
  context: ClientContext,
  createTarget: CreateTarget,
  inputOptions: AcquireOptions | undefined,
): Promise<Lease> {
  return await acquireOrNest(
    context,
    parseCall(context, createTarget, inputOptions, { isRequest: false }),
    acquire,
  );
}

export async function tryAcquireLock(
  context: ClientContext,
  createTarget: CreateTarget,
  inputOptions: TryAcquireOptions | undefined,
): Promise<Lease | null> {
  if (typeof inputOptions === "object" && inputOptions !== null) checkTryAcquireOptions(inputOptions);
  return await acquireOrNest(
    context,
    parseCall(context, createTarget, inputOptions, { isRequest: false }),
    tryAcquire,
  );
}

/** `usage` is the call signature shown in error messages. */
export async function requestLock<T>(
  context: ClientContext,
  createTarget: CreateTarget,
  args: RequestArguments<RequestOptions, T>,
  usage: string,
): Promise<T> {
  const fn = args.at(-1);
  if (typeof fn !== "function") throw invalid(`request needs a function as its last argument: ${usage}.`);
  const inputOptions = args.length > 1 ? (args[0] as RequestOptions) : undefined;
  const call = parseCall(context, createTarget, inputOptions, { isRequest: true });
  const releaseMode = parseReleaseMode(context, inputOptions?.release);
  return await runToCompletion(context, async () =>
    runUnderLease(context, await acquireOrNest(context, call, acquire), releaseMode, fn),
  );
}

function parseCall(
  { defaults }: ClientContext,
  createTarget: CreateTarget,
  inputOptions: (AcquireOptions & { readonly weight?: number }) | undefined,
  { isRequest }: { readonly isRequest: boolean },
): ParsedCall {
  if (inputOptions !== undefined) checkObject(inputOptions, "option");
  const { weight, ...rest } = inputOptions ?? {};
  const target = createTarget(weight);
  return {
    target,
    options: parseOptions(inputOptions && rest, defaults, isRequest, isRequest ? ["release"] : []),
  };
}

/** `acquire` or `tryAcquire` from `queue/acquire.ts`. */
export type AcquireFn<Result> = (
  context: ClientContext["current"],
  target: Target,
  options: ParsedOptions,
) => Promise<Result>;

function acquireOrNest<Result>(
  context: ClientContext,
  { target, options }: ParsedCall,
  acquireFn: AcquireFn<Result>,
): Promise<Result | Lease> {
  if (options.within === undefined) return acquireFromStore(context, target, options, acquireFn);
  return createNestedLease(context.current.manager, options.within, target, options.signal);
}

export function acquireFromStore<Result>(
  context: ClientContext,
  target: Target,
  options: ParsedOptions,
  acquireFn: AcquireFn<Result>,
): Promise<Result> {
  return context.closeController.run(options, (callOptions) =>
    context.backgroundReleases.after([target.name], callOptions.signal, () =>
      acquireFn(context.current, target, callOptions),
    ),
  );
}
