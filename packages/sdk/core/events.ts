import type { LossReason } from "./errors.ts";
import type { LeaseMode, ReleaseOutcome } from "./values.ts";

/** The kind of request that an event is about. */
export type Verb = "acquire" | "extend" | "release" | "inspect" | "latch";

/** Why a request is retried. */
export type RetryReason = "network" | "timeout" | "status" | "busy";

/**
 * A quorum node's answer: it voted for the lock (`yes`) or against it (`no`), may not vote yet (`barred`), did not
 * answer in time (`silent`), or answered with an error (`refused`).
 */
export type NodeVote = "yes" | "no" | "barred" | "silent" | "refused";

/** What a store reports about a request besides its reply. */
export type StoreNotice =
  /** A node of a quorum answered a request, or its time limit passed. */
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

/** An event about this client's locks. Durations are in milliseconds. No event contains a secret. */
export type LockEvent =
  /** A lease was granted, `durationMs` after the call. */
  | {
      readonly type: "acquired";
      readonly name: string;
      readonly mode: LeaseMode;
      readonly fence: number;
      readonly ttlMs: number;
      readonly durationMs: number;
    }
  /** The lock is busy; reported once per acquire. The current lease ends in `freeInMs` unless it is extended. */
  | {
      readonly type: "contended";
      readonly name: string;
      readonly heldForMs: number;
      readonly freeInMs: number;
    }
  /** A wait for a busy name ended. */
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
  /** A request got no answer in time, so its outcome is unknown. A lease that it may have granted is released. */
  | {
      readonly type: "unknown";
      readonly name: string;
      readonly during: "acquire" | "extend" | "release";
      readonly durationMs: number;
    }
  /** A request is about to be retried. `names` has several entries if a renewal covered several leases. */
  | {
      readonly type: "retried";
      readonly names: readonly string[];
      readonly during: Verb;
      readonly attempt: number;
      readonly delayMs: number;
      readonly reason: RetryReason;
    }
  /**
   * The database's user may not publish, so releases by this client do not notify waiters, which find their grant by
   * polling. Reported once. Allow the channels `<namespace>:*`.
   */
  | { readonly type: "muted"; readonly names: readonly string[]; readonly during: Verb }
  /** A store's report about a request: the vote of a quorum's node, or too few acknowledgements. */
  | (StoreNotice & { readonly names: readonly string[]; readonly during: Verb });

/** Receives events. Keep it short, since the lock waits for it. It may be async; its errors are ignored. */
export type EventListener = (event: LockEvent) => unknown;

/** @internal Undefined without a listener, so that `emit?.({ … })` does not create an event that nobody receives. */
export type Emit = ((event: LockEvent) => void) | undefined;

export function emitter(listener: EventListener | undefined): Emit {
  return listener && ((event) => notify(listener, event));
}

/** Calls a user's listener, which may be async. Its errors do not affect the lock. */
export function notify<Value>(listener: ((value: Value) => unknown) | undefined, value: Value): void {
  try {
    const returned = listener?.(value) as PromiseLike<unknown> | undefined;
    // Handle a rejection here: nothing awaits this promise, and an unhandled one would end a Node process.
    returned?.then?.(undefined, () => {});
  } catch {}
}
