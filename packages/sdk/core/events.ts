import type { LossReason } from "./errors.ts";
import type { LeaseMode, ReleaseOutcome } from "./types.ts";

/** The type of request an event refers to. */
export type Verb = "acquire" | "extend" | "release" | "inspect" | "latch";

/** Why a request is retried. */
export type RetryReason = "network" | "timeout" | "status" | "busy";

/**
 * A quorum node's response: it voted for the lock (`yes`) or against it (`no`), isn't allowed to vote yet (`barred`),
 * timed out (`silent`), or returned an error (`refused`).
 */
export type NodeVote = "yes" | "no" | "barred" | "silent" | "refused";

/** Additional information that a store reports about a request. */
export type StoreNotice =
  /** A quorum node responded or timed out. */
  | {
      readonly type: "voted";
      readonly node: string;
      readonly vote: NodeVote;
      /** The node's response time, in milliseconds. */
      readonly durationMs: number;
    }
  /** Too few replicas acknowledged the write in time. */
  | {
      readonly type: "under-replicated";
      readonly acknowledged: number;
      readonly wanted: number;
    };

/** An event about this client's locks. Durations are in milliseconds. Events never contain secrets. */
export type LockEvent =
  /** The lock was acquired, `durationMs` after the call started. */
  | {
      readonly type: "acquired";
      readonly name: string;
      readonly mode: LeaseMode;
      readonly fence: number;
      readonly ttlMs: number;
      readonly durationMs: number;
    }
  /** The lock is busy. Emitted once per acquire. The current lease expires in `freeInMs` unless extended. */
  | {
      readonly type: "contended";
      readonly name: string;
      readonly heldForMs: number;
      readonly freeInMs: number;
    }
  /** A wait for a busy lock ended. */
  | {
      readonly type: "waited";
      readonly name: string;
      readonly outcome: "granted" | "timeout" | "aborted" | "failed";
      readonly durationMs: number;
      readonly requests: number;
    }
  | {
      readonly type: "extended";
      readonly name: string;
      readonly fence: number;
      readonly remainingMs: number;
      readonly durationMs: number;
    }
  | {
      readonly type: "released";
      readonly name: string;
      readonly fence: number;
      readonly outcome: ReleaseOutcome;
      readonly heldMs: number;
    }
  /** A lease ended before it was released. */
  | {
      readonly type: "lost";
      readonly name: string;
      readonly fence: number;
      readonly reason: LossReason;
      readonly heldMs: number;
    }
  /** A request timed out, so its outcome is unknown. Any lease it may have granted is released. */
  | {
      readonly type: "unknown";
      readonly name: string;
      readonly during: "acquire" | "extend" | "release";
      readonly durationMs: number;
    }
  /** A request is about to be retried. `names` has multiple entries if a renewal covered multiple leases. */
  | {
      readonly type: "retried";
      readonly names: readonly string[];
      readonly during: Verb;
      readonly attempt: number;
      readonly delayMs: number;
      readonly reason: RetryReason;
    }
  /**
   * The database user lacks permission to publish, so this client's releases don't notify waiters, which fall back to
   * polling. Emitted once. To fix it, allow the `<namespace>:*` channels.
   */
  | { readonly type: "muted"; readonly names: readonly string[]; readonly during: Verb }
  /** A store's notice about a request: a quorum node's vote, or too few acknowledgments. */
  | (StoreNotice & { readonly names: readonly string[]; readonly during: Verb });

/** Receives lock events. Keep it fast, because it delays lock operations. It can be async; errors are ignored. */
export type EventListener = (event: LockEvent) => unknown;

/** @internal Undefined without a listener, so `emit?.({ … })` skips creating the event. */
export type Emit = ((event: LockEvent) => void) | undefined;

export function createEmitter(listener: EventListener | undefined): Emit {
  return listener && ((event) => notify(listener, event));
}

/** Calls a user's sync or async listener, ignoring its errors. */
export function notify<Value>(listener: ((value: Value) => unknown) | undefined, value: Value): void {
  try {
    const result = listener?.(value) as PromiseLike<unknown> | undefined;
    // Nothing awaits this promise, and an unhandled rejection would terminate a Node process.
    result?.then?.(undefined, () => {});
  } catch {}
}
