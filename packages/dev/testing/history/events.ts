/**
 * An event of a history. Times (`at`, `until`) are in milliseconds of one clock that all events share: the simulation's
 * true time, or the clock of a machine that recorded several processes. Events are ordered by `at`.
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

/** An operation: one acquire call of a client, and its lease if it gets one. */
export type Operation = string;

interface OfOperation<Type extends string = string> {
  readonly type: Type;
  readonly at: number;
  readonly op: Operation;
}

/** A client calls acquire. */
export interface Invoked extends OfOperation<"invoked"> {
  readonly client: string;
  /** More than one if it acquires several names together. */
  readonly names: readonly string[];
  /** The capacity of each name: 1 for a mutex, `Infinity` or a large number for a read/write lock. */
  readonly capacity: number;
  /** How much of the capacity it needs. */
  readonly weight: number;
  /** False if it may acquire a free lock ahead of waiters. Default true. */
  readonly fair?: boolean;
  /** False if it fails instead of waiting. Default true. */
  readonly waits?: boolean;
  /** Longest wait. The server may remove the queue entry afterwards. Default: until the call ends. */
  readonly waitMs?: number;
  /** How long a lease lasts without a renewal. Default: unknown and not checked. */
  readonly ttlMs?: number;
  /** How long a grant to a waiter lasts until the client claims it. Default: the option. */
  readonly claimMs?: number;
  /** How long the lease lasts with renewals: at most, and without failures also at least. Default: not checked. */
  readonly lastsMs?: number;
  /** It fails instead of waiting if there are this many waiters. Default: no limit. */
  readonly maxWaiters?: number;
  /** How long the name stays locked if the lease expires. Default: 0. */
  readonly lockDelayMs?: number;
}

/** The client learned that it is in the queue. */
export type Queued = OfOperation<"queued">;

/** The client learned that it holds the names. */
export interface Granted extends OfOperation<"granted"> {
  /** One per name, in the order of `names`; empty for a lock without fencing tokens. */
  readonly fences: readonly number[];
  /** The one token that the holder of several names sends with writes to any of them. Default: each name's own. */
  readonly fence?: number;
  /** The time until which the holder may rely on the lease. */
  readonly until: number;
  /** For how long all clocks of the holder have been standing, as on a Worker that has had no I/O. Default: 0. */
  readonly clockLagMs?: number;
}

/** The call ended without a lease. `failed`: it holds nothing. `unknown`: the client cannot tell. */
export interface Ended extends OfOperation<"failed" | "unknown"> {
  /**
   * True if the server refused, so that the client has nothing to undo. If the network repeats the request, its effect
   * may remain until it expires. Default false.
   */
  readonly turnedAway?: boolean;
  /** True if the error says that the server did not answer. Default false. */
  readonly unavailable?: boolean;
}

/** The holder extends its lease by another time than the call's `ttlMs`, counted from now. */
export interface Extending extends OfOperation<"extending"> {
  readonly ttlMs: number;
}

/** The holder may now rely on the lease until `until`. */
export interface Extended extends OfOperation<"extended"> {
  readonly until: number;
}

/**
 * The holder requests another weight: a writer downgrades, or the only reader upgrades. Until the answer, it may rely
 * on the smaller weight.
 */
export interface Converting extends OfOperation<"converting"> {
  readonly weight: number;
}

/** The holder learned that its lease now has the weight that it requested last. */
export interface Converted extends OfOperation<"converted"> {
  /** One per name, in the order of `names`; empty for a lock without fencing tokens. */
  readonly fences: readonly number[];
}

/** The holder learned that its lease keeps its weight, because others hold the name as well. */
export type Refused = OfOperation<"refused">;

/** A view of the lease says that it is held: the lease itself, one that is nested in it, or an adopted copy. */
export interface Observed extends OfOperation<"observed"> {
  readonly weight: number;
  readonly until: number;
}

/** The holder passes the lease on, and no longer relies on it. The other client may extend and release it. */
export interface Handed extends OfOperation<"handed"> {
  readonly to: string;
}

/** The holder learned that it can no longer rely on the lease. */
export type Lost = OfOperation<"lost">;

/** The holder starts to release, and no longer relies on the lease. */
export interface Releasing extends OfOperation<"releasing"> {
  /** For how long all clocks of the holder have been standing, as on a Worker that has had no I/O. Default: 0. */
  readonly clockLagMs?: number;
}

/** The release was answered. */
export interface Released extends OfOperation<"released"> {
  readonly outcome: "released" | "expired" | "lost" | "unknown";
}

/**
 * The server executed the cancellation of an operation, for all or one of its names. Only for recorders that see the
 * requests on the server.
 */
export interface Withdrawn extends OfOperation<"withdrawn"> {
  readonly name: string;
  readonly attempt?: string;
}

/** The holder wrote to the protected resource. */
export interface Effect extends OfOperation<"effect"> {
  readonly name: string;
  /** The fencing token of the write, if the resource checks it. */
  readonly fence?: number;
  /** Whether the resource accepted the write. */
  readonly accepted: boolean;
}

/** The server's state of a name, after a script changed it. */
export interface ServerState {
  readonly type: "server";
  readonly at: number;
  readonly name: string;
  readonly capacity: number;
  readonly holders: readonly ServerHolder[];
  /** The waiters, first one first. */
  readonly queue: readonly ServerWaiter[];
  /** Waiters that were first but seemed dead. They return to the front if they poll again. Default: none. */
  readonly aside?: readonly ServerWaiter[];
  /** The operations whose request has led to this state. Default: unknown. */
  readonly requestedBy?: readonly Operation[];
  /** True if that request was a duplicate that the network made, of which its client knows nothing. Default false. */
  readonly byDuplicate?: boolean;
  /** The lock cannot be acquired before this time. Default: it can. */
  readonly closedUntil?: number;
}

/** A holder of a lock, as the server has recorded it. */
export interface ServerHolder {
  readonly op: Operation;
  /** Distinguishes the attempts of an operation, if the server stores them. */
  readonly attempt?: string;
  readonly fence?: number;
  readonly weight: number;
  /** When the lease expires on the server. */
  readonly until: number;
}

/** A waiter for a lock, as the server has recorded it. */
export interface ServerWaiter {
  readonly op: Operation;
  /**
   * The client is known to poll, so the server need not grant the lock before the client's next request. Default false.
   */
  readonly polls?: boolean;
  readonly attempt?: string;
}

/** An injected fault, from `at` to `until` (default: only at `at`). */
export interface Fault {
  readonly type: "fault";
  readonly at: number;
  readonly until?: number;
  /** A description for people. */
  readonly what: string;
  /**
   * Which promises the lock need not keep because of it:
   *
   * - `exclusion`: the server lost acknowledged data, or its clock jumped. Leases that existed or were being granted
   * between `at` and `until` are no longer exclusive. Fencing tokens must still increase.
   * - `order`: queue entries were lost.
   * - `client`: this client was dead or frozen, and can neither receive nor do anything meanwhile.
   * - `listening`: this client may miss published messages meanwhile. It notices when it polls.
   * - `nothing`: messages were lost, late or repeated. The lock must keep all promises.
   */
  readonly breaks: "exclusion" | "order" | "client" | "listening" | "nothing";
  /** The affected client; none for the server. */
  readonly client?: string;
  /** Whether the client's monotonic clock stopped as well, so that its timers fire late by that time. Default false. */
  readonly clockStopped?: boolean;
  /** How long the fault may have effects after its end. Default: `aftermathMs` of the options. */
  readonly feltMs?: number;
  /**
   * Set if it affects nothing else: `requests` fail or are late, as in an outage, or `notifications` do. Default: it may
   * affect anything.
   */
  readonly only?: "requests" | "notifications";
  /** For how long after its end it may hold up a message that then still arrives. Default: it holds up none. */
  readonly delaysMs?: number;
  /** The names on the affected server, if each name has one of several. Default: all. */
  readonly names?: readonly string[];
}

/** No fault is active from now on: every waiter must get an answer. */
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
