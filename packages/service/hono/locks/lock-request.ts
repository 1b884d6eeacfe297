import {
  type AcquireAllReply,
  type AcquireMode,
  type AcquireReply,
  type AttemptTerms,
  type Claim,
  type LockCommands,
  READ_WRITE_CAPACITY,
  type RunOptions,
  type Target,
} from "../../../sdk/core/commands/index.ts";
import { mutex } from "../../../sdk/core/commands/target.ts";
import {
  type AcquireOptions,
  HoldfastError,
  type Lease,
  type Locks,
  type LockTimeoutError,
} from "../../../sdk/core/index.ts";
import type { LeaseBody, routes } from "../../protocol/index.ts";
import type { Input } from "../instance/context.ts";
import { held } from "../instance/errors.ts";
import type { Problem } from "../problem.ts";

export type AcquireBody = Input<typeof routes.acquire>["body"];
export type AcquireAllBody = Input<typeof routes.acquireAll>["body"];

/** One lock of any kind, or several mutexes (all or none). The differences are handled here only. */
export interface LockRequest {
  readonly body: AcquireBody | AcquireAllBody;
  readonly targets: readonly [Target, ...Target[]];
  /** Set for clients that wait without an open request. */
  readonly inQueue?: AcquireBody["inQueue"];
  readonly steals?: boolean;
  readonly maxWaiters?: number | undefined;
  tryOnce(commands: LockCommands, claim: Claim, run: RunOptions): Promise<OnceReply>;
  waitInTurn(locks: Locks, options: AcquireOptions): Promise<Lease>;
}

/** `blocked` is the index of the name that was not free, from 0. */
type OnceReply =
  | Extract<AcquireAllReply, { status: "granted" | "apart" | "ended" }>
  | (NotFree & { readonly blocked: number });
type NotFree = Extract<AcquireReply, { status: "held" | "full" | "queued" }>;

export function oneLock(name: string, body: AcquireBody): LockRequest {
  const target = targetOf(name, body);
  const { kind, permits = 1, weight = 1, inQueue, steal: steals, maxWaiters, fair } = body;
  return {
    body,
    targets: [target],
    inQueue,
    steals,
    maxWaiters,
    async tryOnce(commands, claim, run) {
      const reply = await commands.acquire(
        target,
        claim,
        acquireFields(body),
        modeOfAcquire(body),
        maxWaiters ?? 0,
        run,
      );
      if (reply.status === "granted") return { ...reply, fences: [reply.fence] };
      return reply.status === "ended" ? reply : { ...reply, blocked: 0 };
    },
    waitInTurn(locks, options) {
      const terms = { ...options, fair, ...(maxWaiters !== undefined && { maxWaiters }) };
      if (kind === "mutex") return locks.acquire(name, terms);
      if (kind !== "semaphore") return locks.readWrite(name)[kind].acquire(terms);
      return locks.semaphore(name, { permits }).acquire({ ...terms, weight });
    },
  };
}

export function severalLocks(body: AcquireAllBody): LockRequest {
  const { names } = body;
  return {
    body,
    targets: names.map(mutex) as [Target, ...Target[]],
    async tryOnce(commands, claim, run) {
      const reply = await commands.acquireAll(names, claim, acquireFields(body), run);
      return reply.status === "held" ? { ...reply, place: 0 } : reply;
    },
    waitInTurn: (locks, options) => locks.acquireAll(names, options),
  };
}

function targetOf(name: string, { kind, permits = 1, weight = 1 }: AcquireBody): Target {
  if (kind === "mutex") return mutex(name);
  if (kind === "semaphore") return { name, kind, capacity: permits, weight, mode: "shared" };
  const whole = { name, kind: "readwrite", capacity: READ_WRITE_CAPACITY } as const;
  return kind === "read"
    ? { ...whole, weight: 1, mode: "shared" }
    : { ...whole, weight: READ_WRITE_CAPACITY, mode: "exclusive" };
}

/** Identical in every request of an attempt, since the store finds the queue entry by its text. */
export function acquireFields(body: AcquireBody | AcquireAllBody): AttemptTerms {
  const { ttlMs, metadata, lockDelayMs, claimMs } = body;
  const { channel, nonce = "-", forMs = 0 } = ("inQueue" in body && body.inQueue) || {};
  return {
    ttlMs,
    metadata: metadata === undefined ? "" : JSON.stringify(metadata),
    lockDelayMs,
    claimMs,
    placeMs: forMs,
    channel,
    nonce,
  };
}

function modeOfAcquire({ inQueue, fair, steal }: AcquireBody): AcquireMode {
  if (steal) return "barge-steal";
  if (inQueue) return fair ? "wait" : "barge";
  return fair ? "try" : "barge-try";
}

export interface Grant {
  /** In the order of the request. */
  readonly rows: readonly { readonly name: string; readonly fence: number }[];
  readonly claim: Claim;
  readonly remainingMs: number;
  /** How long the service worked on the request before the store answered. */
  readonly waitedMs?: number;
  readonly storeTime?: number | undefined;
}

export function leaseBody(grant: Grant & Pick<LeaseBody, "mode" | "ttlMs">): LeaseBody {
  const { rows, claim, mode, ttlMs, remainingMs, waitedMs = 0, storeTime } = grant;
  const fences = rows.map(({ fence }) => fence);
  return {
    name: rows[0]?.name ?? "",
    ...(rows.length > 1 && { names: rows.map(({ name }) => name), fences }),
    owner: claim.owner,
    attemptId: claim.attempt,
    fence: Math.max(...fences),
    mode,
    expiresAt: Math.floor(Date.now() + remainingMs),
    remainingMs: Math.max(0, Math.floor(remainingMs)),
    waitedMs,
    ttlMs,
    storeTime,
  };
}

/**
 * The response if the lock is not free and the request does not wait. On several nodes it contains the time of the next
 * retry.
 */
export function busy(request: LockRequest, reply: NotFree & { readonly blocked: number }): Problem {
  const { status, freeInMs, heldForMs, place, serverNow: storeTime, retryInMs, blocked } = reply;
  const { name } = request.targets[blocked] ?? request.targets[0];
  const lock = JSON.stringify(name);
  const again = request.inQueue && retryInMs !== undefined && { retryInMs };
  const others = { ...again, storeTime, ...blockedBy(request, name) };
  const state = { freeInMs, heldForMs, position: 0 };
  if (status === "full")
    return held("queue-full", `${place} others are already waiting for ${lock}.`, state, others);
  return held("held", `${lock} is not free; it was last granted ${heldForMs} ms ago.`, state, others);
}

export function tooLong(
  request: LockRequest,
  error: LockTimeoutError,
  storeTime: number | undefined,
): Problem {
  const turnedAway =
    request.maxWaiters !== undefined && error.position === 0 && error.waitedMs < request.body.waitMs;
  const others = { storeTime, ...blockedBy(request, error.lock) };
  return held(turnedAway ? "queue-full" : "held", error.message, error, others);
}

/** The index of the name that was not free, from 0. */
function blockedBy({ body }: LockRequest, name: string) {
  return "names" in body && { blocked: Math.max(0, body.names.indexOf(name)) };
}

/** If the client did not name the attempt, the service has repeated the request: the lease ended before the response. */
export function ended(name: string, named: boolean): HoldfastError {
  const lock = JSON.stringify(name);
  if (!named)
    return new HoldfastError(
      "unavailable",
      `the lease on ${lock} ended before the response arrived; retry, or use a longer ttlMs.`,
    );
  return new HoldfastError(
    "attempt-ended",
    `this attempt's lease on ${lock} has already ended; use a new attemptId.`,
  );
}
