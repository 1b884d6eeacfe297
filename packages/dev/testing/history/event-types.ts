/**
 * An event in a history. Times (`at`, `until`) are in milliseconds on a shared clock: the simulation's true time, or
 * the clock of the machine that recorded the processes. Events are ordered by `at`.
 */
export type HistoryEvent =
  | Invoked
  | Queued
  | Granted
  | Ended
  | Extending
  | Extended
  | Converting
  | Converted
  | Refused
  | Observed
  | Handed
  | Lost
  | Releasing
  | Released
  | Withdrawn
  | Effect
  | ServerState
  | Fault
  | Quiet
  | End;

/** Identifies one acquire call and the resulting lease, if any. */
export type Operation = string;

interface OperationEvent<Type extends string = string> {
  readonly type: Type;
  readonly at: number;
  readonly op: Operation;
}

/** A client calls acquire. */
export interface Invoked extends OperationEvent<"invoked"> {
  readonly client: string;
  /** The locks to acquire together. */
  readonly names: readonly string[];
  /** Each lock's capacity: 1 for a mutex, `Infinity` or a large number for a read/write lock. */
  readonly capacity: number;
  /** How much capacity the call needs. */
  readonly weight: number;
  /** False if the call may acquire a free lock ahead of waiters. Default: true. */
  readonly fair?: boolean;
  /** False if the call fails instead of waiting. Default: true. */
  readonly waits?: boolean;
  /** Maximum wait, after which the server may remove the queue entry. Default: until the call ends. */
  readonly waitMs?: number;
  /** How long the lease lasts without renewal. Default: unknown and not checked. */
  readonly ttlMs?: number;
  /** How long an unconfirmed reservation lasts. Default: the check options' `claimMs`. */
  readonly claimMs?: number;
  /** Maximum lease duration with renewals. If nothing fails, the lease must last this long. Default: not checked. */
  readonly lastsMs?: number;
  /** The call fails instead of queuing behind this many waiters. Default: unlimited. */
  readonly maxWaiters?: number;
  /** How long the lock stays unavailable if the lease expires. Default: 0. */
  readonly lockDelayMs?: number;
}

/** The client learned that it's queued. */
export type Queued = OperationEvent<"queued">;

/** The client learned that it holds the locks. */
export interface Granted extends OperationEvent<"granted"> {
  /** One fencing token per lock, in `names` order. Empty for locks without tokens. */
  readonly fences: readonly number[];
  /** The common token that a holder of multiple locks sends with every write. Default: each lock's own token. */
  readonly fence?: number;
  /** When the holder must stop relying on the lease. */
  readonly until: number;
  /** How long all the holder's clocks have been stopped, as on a Worker without I/O. Default: 0. */
  readonly clockLagMs?: number;
}

/** The call ended without a lease. `failed` means it holds nothing; `unknown` means the client can't tell. */
export interface Ended extends OperationEvent<"failed" | "unknown"> {
  /**
   * True if the server rejected the request, leaving the client nothing to undo. If the network duplicates the request,
   * the duplicate's effect may remain until it expires. Default: false.
   */
  readonly turnedAway?: boolean;
  /** True if the error reports an unresponsive server. Default: false. */
  readonly unavailable?: boolean;
}

/** The holder requests an extension, measured from now, with a TTL other than the original `ttlMs`. */
export interface Extending extends OperationEvent<"extending"> {
  readonly ttlMs: number;
}

/** The holder may now rely on the lease until `until`. */
export interface Extended extends OperationEvent<"extended"> {
  readonly until: number;
}

/**
 * The holder requests a new weight: a writer downgrades, or the only reader upgrades. Until the response, the holder
 * may rely on the smaller weight.
 */
export interface Converting extends OperationEvent<"converting"> {
  readonly weight: number;
}

/** The holder learned that its lease now has the most recently requested weight. */
export interface Converted extends OperationEvent<"converted"> {
  /** One fencing token per lock, in `names` order. Empty for locks without tokens. */
  readonly fences: readonly number[];
}

/** The holder learned that its weight is unchanged because the lock has other holders. */
export type Refused = OperationEvent<"refused">;

/** A view of the lease (the original, a nested lease, or an adopted copy) reports that it's held. */
export interface Observed extends OperationEvent<"observed"> {
  readonly weight: number;
  readonly until: number;
}

/** The holder transfers the lease and stops relying on it. The recipient may extend and release it. */
export interface Handed extends OperationEvent<"handed"> {
  readonly to: string;
}

/** The holder learned that it can no longer rely on the lease. */
export type Lost = OperationEvent<"lost">;

/** The holder starts releasing the lease and stops relying on it. */
export interface Releasing extends OperationEvent<"releasing"> {
  /** How long all the holder's clocks have been stopped, as on a Worker without I/O. Default: 0. */
  readonly clockLagMs?: number;
}

/** The release returned a result. */
export interface Released extends OperationEvent<"released"> {
  readonly outcome: "released" | "expired" | "lost" | "unknown";
}

/**
 * The server processed a request to cancel an operation, for one or all of its locks. Only for recorders that see
 * requests on the server.
 */
export interface Withdrawn extends OperationEvent<"withdrawn"> {
  readonly name: string;
  readonly attempt?: string;
}

/** The holder wrote to the protected resource. */
export interface Effect extends OperationEvent<"effect"> {
  readonly name: string;
  /** The write's fencing token, if the resource checks it. */
  readonly fence?: number;
  /** Whether the resource accepted the write. */
  readonly accepted: boolean;
}

/** A lock's server-side state after a script changed it. */
export interface ServerState {
  readonly type: "server";
  readonly at: number;
  readonly name: string;
  readonly capacity: number;
  readonly holders: readonly ServerHolder[];
  /** The waiters, in queue order. */
  readonly queue: readonly ServerWaiter[];
  /** Waiters skipped because they seemed dead. They return to the front if they poll again. Default: none. */
  readonly aside?: readonly ServerWaiter[];
  /** The operations whose request produced this state. Default: unknown. */
  readonly requestedBy?: readonly Operation[];
  /** True if the network duplicated that request without the client's knowledge. Default: false. */
  readonly byDuplicate?: boolean;
  /** The lock can't be acquired before this time. Default: no restriction. */
  readonly closedUntil?: number;
}

/** A lock holder, as recorded by the server. */
export interface ServerHolder {
  readonly op: Operation;
  /** Distinguishes an operation's attempts, if the server stores them. */
  readonly attempt?: string;
  readonly fence?: number;
  readonly weight: number;
  /** When the lease expires on the server. */
  readonly until: number;
}

/** A waiter, as recorded by the server. */
export interface ServerWaiter {
  readonly op: Operation;
  /** True if the client is known to poll, so the server can defer the grant until its next request. Default: false. */
  readonly polls?: boolean;
  readonly attempt?: string;
}

/** An injected fault, from `at` to `until` (default: only at `at`). */
export interface Fault {
  readonly type: "fault";
  readonly at: number;
  readonly until?: number;
  /** A human-readable description. */
  readonly what: string;
  /**
   * Which guarantees this fault suspends:
   *
   * - `exclusion`: the server lost acknowledged data, or its clock jumped. Leases that existed or were being granted
   *   between `at` and `until` are no longer exclusive. Fencing tokens must still increase.
   * - `order`: queue entries were lost.
   * - `client`: the client is dead or frozen, and can't receive or do anything during the fault.
   * - `listening`: the client may miss published messages during the fault. It catches up when it polls.
   * - `nothing`: messages were lost, delayed, or duplicated. All guarantees still apply.
   */
  readonly breaks: "exclusion" | "order" | "client" | "listening" | "nothing";
  /** The affected client. Omitted for server faults. */
  readonly client?: string;
  /** Whether the client's monotonic clock also stopped, delaying its timers by the same amount. Default: false. */
  readonly clockStopped?: boolean;
  /** How long the fault's effects may linger after it ends. Default: the `aftermathMs` option. */
  readonly feltMs?: number;
  /**
   * Set if only `requests` (as in an outage) or only `notifications` fail or are delayed. By default, anything may be
   * affected.
   */
  readonly only?: "requests" | "notifications";
  /** How long after the fault ends a delayed message may still arrive. Default: no messages are delayed. */
  readonly delaysMs?: number;
  /** The locks on the affected server, if locks are sharded across servers. Default: all. */
  readonly names?: readonly string[];
}

/** All faults have ended, so every waiter must get a response. */
export interface Quiet {
  readonly type: "quiet";
  readonly at: number;
}

/** All operations have ended, and the longest TTL has passed since then. */
export interface End {
  readonly type: "end";
  readonly at: number;
  /** How many keys the server still has. */
  readonly keys: number;
}
