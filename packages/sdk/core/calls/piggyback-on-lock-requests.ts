import { mutex } from "../commands/acquire-attempt-fields.ts";
import type {
  AcquireArguments,
  PiggybackAcquireReply,
  PiggybackReleaseReply,
  ReleaseArguments,
} from "../commands/piggyback-scripts.ts";
import { HoldfastError, invalid } from "../errors.ts";
import type { TryAcquireOptions } from "../lease/acquire-options.ts";
import type { HeldLease } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { type CancelFailedAcquire, type ParsedOptions, parseOptions } from "../lease/parse-options.ts";
import { tryAcquire } from "../queue/acquire.ts";
import type { ClientContext } from "./client-context.ts";
import { type AcquireFn, acquireFromStore } from "./lock-methods.ts";

// Acquires and releases mutexes with commands that piggyback extra work (see `commands/piggyback-scripts.ts`). Used by
// `update` and `once`.

export type SendPiggybackAcquire<T> = (...acquireArgs: AcquireArguments) => Promise<PiggybackAcquireReply<T>>;
export type SendPiggybackRelease<T> = (...releaseArgs: ReleaseArguments) => Promise<PiggybackReleaseReply<T>>;

export interface PiggybackAcquireResult<T> {
  /** `null` if the work got its result without the lock, or a non-waiting call found the lock busy. */
  readonly lease: HeldLease | null;
  /** The work's result from the last request. */
  readonly work: T;
}

/**
 * Thrown to stop acquiring when the piggybacked work got its result without needing the lock. This error is handled
 * like any other definite rejection: the attempt is canceled only if an earlier request may have left state behind.
 */
class SkippedError extends HoldfastError {
  constructor() {
    super("refused", "no lock was needed.");
  }
}

/** The work piggybacks on every acquire request, because any of those requests could be the one that gets the lock. */
export async function acquireWithPiggyback<T>(
  clientContext: ClientContext,
  name: string,
  options: ParsedOptions,
  acquireFn: AcquireFn<HeldLease | null>,
  send: SendPiggybackAcquire<T>,
): Promise<PiggybackAcquireResult<T>> {
  let work: T | undefined;
  const sendAcquire: ParsedOptions["sendAcquire"] = async (...acquireArgs) => {
    const reply = await send(...acquireArgs);
    work = reply.work;
    if (reply.lock === "skipped") throw new SkippedError();
    return reply.lock;
  };
  try {
    const lease = await acquireFromStore(clientContext, mutex(name), { ...options, sendAcquire }, acquireFn);
    return { lease, work: work as T };
  } catch (error) {
    if (!(error instanceof SkippedError)) throw error;
    return { lease: null, work: work as T };
  }
}

/**
 * The release request is sent even if the lease is lost, so the store decides the outcome. If the request fails, the
 * lease is unaffected.
 *
 * @throws HoldfastError `invalid-argument` if the lease was already released.
 */
export async function releaseWithPiggyback<T>(lease: Lease, send: SendPiggybackRelease<T>): Promise<T> {
  const { name, fence, leaseState } = lease as HeldLease;
  let reply: PiggybackReleaseReply<T> | undefined;
  await (lease as HeldLease).releaseWith(async (options) => {
    reply = await send({ name, fence }, leaseState.terms.claim, options);
    return reply.wasHeld;
  });
  if (!reply) throw invalid(`the lease on ${JSON.stringify(name)} was released before its work was done.`);
  return reply.work;
}

/**
 * The context of each client whose store runs scripts. The key is the client's `close` function, because all copies of
 * a client share that function.
 */
const contextsByCloseMethod = /* @__PURE__ */ new WeakMap<object, ClientContext>();

interface ClosableClient {
  close(): unknown;
}

/** Lets code that has only the public client send work through it. */
export function registerPiggybackContext({ close }: ClosableClient, clientContext: ClientContext): void {
  contextsByCloseMethod.set(close, clientContext);
}

/**
 * Whether work can piggyback on this client's requests. False for lock service clients, quorums, and clients from
 * another copy of this package.
 */
export function supportsPiggyback(locks: Partial<ClosableClient>): boolean {
  return locks.close !== undefined && contextsByCloseMethod.has(locks.close);
}

/** Check `supportsPiggyback` first. */
export function tryAcquireWithPiggyback<T>(
  { close }: ClosableClient,
  name: string,
  options: TryAcquireOptions,
  send: SendPiggybackAcquire<T>,
  cancel: CancelFailedAcquire,
): Promise<PiggybackAcquireResult<T>> {
  const clientContext = contextsByCloseMethod.get(close) as ClientContext;
  return acquireWithPiggyback(
    clientContext,
    name,
    {
      ...parseOptions(options, clientContext.defaults, false),
      cancelFailedAcquire: (error) => !(error instanceof SkippedError) && cancel(error),
    },
    tryAcquire,
    send,
  );
}
