import type { AcquireOptions, Lease, Locks, RunOptions } from "@holdfast/sdk";
import {
  type AcquireAllReply,
  type AcquireMode,
  type AcquireReply,
  type AttemptTerms,
  type Claim,
  type LockCommands,
  READ_WRITE_CAPACITY,
  type Target,
} from "@holdfast/sdk/commands";
import { ATTEMPT_ID_KEY, mutex } from "@holdfast/sdk/internal";
import type { routes } from "../../protocol/index.ts";
import type { HandlerInput } from "../instance/handler-types.ts";

export type AcquireBody = HandlerInput<typeof routes.acquire>["body"];
export type AcquireAllBody = HandlerInput<typeof routes.acquireAll>["body"];

/** A request for one lock of any kind or multiple mutexes (all or none). Only this file handles the differences. */
export interface LockRequest {
  readonly body: AcquireBody | AcquireAllBody;
  readonly targets: readonly [Target, ...Target[]];
  /** Set for clients that wait without an open request. */
  readonly inQueue?: AcquireBody["inQueue"];
  readonly steals?: boolean;
  readonly maxWaiters?: number | undefined;
  tryOnce(commands: LockCommands, claim: Claim, runOptions: RunOptions): Promise<TryAcquireReply>;
  /** @param isAttemptShared - Whether the caller chose the ID or owner, which another request can then repeat. */
  wait(locks: Locks, options: AcquireOptions, isAttemptShared: boolean): Promise<Lease>;
}

/** `blocked` is the zero-based index of the unavailable lock. */
type TryAcquireReply =
  | Extract<AcquireAllReply, { status: "granted" | "apart" | "ended" }>
  | (LockBusyReply & { readonly blocked: number });
export type LockBusyReply = Extract<AcquireReply, { status: "held" | "full" | "queued" }>;

export function singleLockRequest(name: string, body: AcquireBody): LockRequest {
  const lockTarget = toLockTarget(name, body);
  const { kind, permits = 1, weight = 1, inQueue, steal: steals, maxWaiters, fair } = body;
  return {
    body,
    targets: [lockTarget],
    inQueue,
    steals,
    maxWaiters,
    async tryOnce(commands, claim, runOptions) {
      const reply = await commands.acquire(
        lockTarget,
        claim,
        toAttemptTerms(body),
        toAcquireMode(body),
        maxWaiters ?? 0,
        runOptions,
      );
      if (reply.status === "granted") return { ...reply, fences: [reply.fence] };
      return reply.status === "ended" ? reply : { ...reply, blocked: 0 };
    },
    wait(locks, options) {
      const acquireOptions = { ...options, fair, ...(maxWaiters !== undefined && { maxWaiters }) };
      if (kind === "mutex") return locks.acquire(name, acquireOptions);
      if (kind !== "semaphore") return locks.readWrite(name)[kind].acquire(acquireOptions);
      return locks.semaphore(name, { permits }).acquire({ ...acquireOptions, weight });
    },
  };
}

export function multiLockRequest(body: AcquireAllBody): LockRequest {
  const { names } = body;
  return {
    body,
    targets: names.map(mutex) as [Target, ...Target[]],
    async tryOnce(commands, claim, runOptions) {
      const reply = await commands.acquireAll(names, claim, toAttemptTerms(body), runOptions);
      return reply.status === "held" ? { ...reply, place: 0 } : reply;
    },
    wait(locks, { attemptId, ...options }, isAttemptShared) {
      const acquireOptions = { ...options, [ATTEMPT_ID_KEY]: { attemptId, isAttemptShared } };
      return locks.acquireAll(names, acquireOptions);
    },
  };
}

function toLockTarget(name: string, { kind, permits = 1, weight = 1 }: AcquireBody): Target {
  if (kind === "mutex") return mutex(name);
  if (kind === "semaphore") return { name, kind, capacity: permits, weight, mode: "shared" };
  const readWriteFields = { name, kind: "readwrite", capacity: READ_WRITE_CAPACITY } as const;
  return kind === "read"
    ? { ...readWriteFields, weight: 1, mode: "shared" }
    : { ...readWriteFields, weight: READ_WRITE_CAPACITY, mode: "exclusive" };
}

/**
 * The terms must be identical in every request for the attempt, because the store finds the attempt's queue entry by
 * comparing strings.
 */
export function toAttemptTerms(body: AcquireBody | AcquireAllBody): AttemptTerms {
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

function toAcquireMode({ inQueue, fair, steal }: AcquireBody): AcquireMode {
  if (steal) return "barge-steal";
  if (inQueue) return fair ? "wait" : "barge";
  return fair ? "try" : "barge-try";
}
