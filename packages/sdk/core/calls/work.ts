import { mutex } from "../commands/target.ts";
import type { AcquireArguments, AcquiredWith, ReleaseArguments, ReleasedWith } from "../commands/work.ts";
import { HoldfastError, invalid } from "../errors.ts";
import type { HeldLease } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { type ParsedOptions, parseOptions, type TryAcquireOptions } from "../lease/options.ts";
import { tryAcquire } from "../queue/acquire.ts";
import { type FromStore, takeFromStore } from "./calls.ts";
import type { ClientContext } from "./context.ts";

// Takes and releases mutexes by commands that do more than that: see `commands/work.ts`. `update` and `once` use them.

export type AcquireWork<T> = (...acquire: AcquireArguments) => Promise<AcquiredWith<T>>;
export type ReleaseWork<T> = (...release: ReleaseArguments) => Promise<ReleasedWith<T>>;

export interface TakenWith<T> {
  /** `null` if the work had its answer without the lock, or if a call that does not wait found the lock busy. */
  readonly lease: HeldLease | null;
  /** The work's reply to the last request. */
  readonly work: T;
}

/** Ends a call like any clear refusal: it is cancelled only if an earlier request may have left something. */
class SkippedError extends HoldfastError {
  constructor() {
    super("refused", "the work needs no lock.");
  }
}

/** Takes a mutex by `take`. Every request of the call carries the work, so the one that is granted does, too. */
export async function takeWith<T>(
  context: ClientContext,
  name: string,
  options: ParsedOptions,
  take: FromStore<HeldLease | null>,
  send: AcquireWork<T>,
): Promise<TakenWith<T>> {
  let work: T | undefined;
  const sendAcquire: ParsedOptions["sendAcquire"] = async (...acquire) => {
    const reply = await send(...acquire);
    work = reply.work;
    if (reply.lock === "skipped") throw new SkippedError();
    return reply.lock;
  };
  try {
    const lease = await takeFromStore(context, mutex(name), { ...options, sendAcquire }, take);
    return { lease, work: work as T };
  } catch (error) {
    if (!(error instanceof SkippedError)) throw error;
    return { lease: null, work: work as T };
  }
}

/**
 * Releases a lease of `takeWith` by a request that carries work. It is sent even if the lease is lost, so that the store
 * decides. If it fails, the lease goes on as before.
 *
 * @throws HoldfastError `invalid-argument` if the lease was released before.
 */
export async function releaseWith<T>(lease: Lease, send: ReleaseWork<T>): Promise<T> {
  const { name, fence, leaseState } = lease as HeldLease;
  let reply: ReleasedWith<T> | undefined;
  await (lease as HeldLease).releaseWith(async (options) => {
    reply = await send({ name, fence }, leaseState.terms.claim, options);
    return reply.wasHeld;
  });
  if (!reply) throw invalid(`the lease on ${JSON.stringify(name)} was released before its work was done.`);
  return reply.work;
}

/** The clients over a store that runs scripts, by the `close` that all copies of such a client share. */
const contexts = /* @__PURE__ */ new WeakMap<object, ClientContext>();

interface Client {
  close(): unknown;
}

/** Lets code that has only the public client send work through it. */
export function allowWork({ close }: Client, context: ClientContext): void {
  contexts.set(close, context);
}

/** False for the locks of the service's client, of a quorum, or of another copy of this package. */
export function carriesWork(locks: Partial<Client>): boolean {
  return locks.close !== undefined && contexts.has(locks.close);
}

/** Like `locks.tryAcquire`, with work. Check `carriesWork` first. */
export function tryAcquireWith<T>(
  { close }: Client,
  name: string,
  given: TryAcquireOptions,
  send: AcquireWork<T>,
  mayCancel?: Promise<boolean>,
): Promise<TakenWith<T>> {
  const context = contexts.get(close) as ClientContext;
  return takeWith(
    context,
    name,
    { ...parseOptions(given, context.defaults, false), mayCancel },
    tryAcquire,
    send,
  );
}
