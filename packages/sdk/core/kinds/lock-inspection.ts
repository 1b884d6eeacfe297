import type { Clock } from "../clock.ts";
import type { LockKind } from "../commands/acquire-attempt-fields.ts";
import type { InspectReply } from "../commands/decode-replies.ts";
import type { LockCommands } from "../commands/lock-commands.ts";
import { ignoreUnreadable } from "../commands/lock-scripts.ts";
import { checkPrefixAndCursor } from "../lock-names-and-keys.ts";
import type { NodeHealth, NodeState } from "../quorum/node-health.ts";
import type { Json } from "../types.ts";
import { checkKnown, checkWhole } from "../validate-arguments.ts";

/**
 * A caller waiting in a lock's queue. Timestamps are epoch milliseconds on the local clock, accurate to within the
 * request's duration.
 */
export interface Waiter {
  /** Hex SHA-1 of the attempt ID, unchanged when the waiter becomes a holder. Doesn't prove ownership. */
  readonly hash: string;
  /** Queue position, starting at 1. */
  readonly position: number;
  readonly weight: number;
  readonly mode: string;
  readonly metadata: Json | undefined;
  readonly since: number;
  /** True if the waiter's client has disconnected or its wait deadline has passed. */
  readonly gone?: boolean;
}

/** A caller that holds a lock. */
export interface Holder extends Omit<Waiter, "position" | "gone"> {
  readonly fence: number;
  /** When the lease was last extended, if ever. On a quorum, a retried acquisition also sets it. */
  readonly renewedAt?: number | undefined;
  readonly expiresAt: number;
}

/** A quorum node's health and its view of a lock. */
export interface InspectedNode extends NodeHealth {
  /** The `hash` of the holder this node voted for. */
  readonly holder: string | undefined;
  /** The latest fencing token on this node. */
  readonly fence: number;
}

/** A snapshot of a lock's state. */
export interface Inspection {
  readonly name: string;
  /** The lock's kind, or `undefined` if the name is unknown. */
  readonly kind: LockKind | undefined;
  readonly held: boolean;
  readonly capacity: number;
  /** Total weight in use. */
  readonly used: number;
  /** Up to 100 holders. */
  readonly holders: readonly Holder[];
  /** Up to 100 waiters. `waiting` has the total count. */
  readonly waiters: readonly Waiter[];
  readonly waiting: number;
  /** The most recently issued fencing token, or 0 if unknown. On a quorum, it can be older while a node is down. */
  readonly lastFence: number;
  /** The nodes of a `quorumStore`, in order. */
  readonly nodes?: readonly InspectedNode[];
}

export function toInspection(name: string, reply: InspectReply, nowEpochMs: number): Inspection {
  const { kind, capacity, used, fence, serverNow, waiting, holders, waiters, nodes } = reply;
  const toLocalTime = (serverTimestamp: number) => Math.floor(nowEpochMs + serverTimestamp - serverNow);
  return {
    name,
    kind: kind === "unused" ? undefined : kind,
    held: holders.length > 0,
    capacity,
    used,
    holders: holders.map(({ expiry, ...holder }) => {
      return { ...holder, since: toLocalTime(holder.fence / 1000), expiresAt: toLocalTime(expiry) };
    }),
    waiters: waiters.map((waiter, i) => ({ ...waiter, position: i + 1, since: toLocalTime(waiter.since) })),
    waiting,
    lastFence: fence,
    ...(nodes && {
      nodes: nodes.map(({ hash, state, ...node }) => {
        return { ...node, state: state as NodeState, holder: hash || undefined };
      }),
    }),
  };
}

export const INSPECT_LIMIT = 100;

/** Whether an inspection reached its limit before it listed every holder. */
export function hasUnlistedHolders({ used, holders }: Inspection | InspectReply): boolean {
  return (
    holders.length >= INSPECT_LIMIT && holders.map(({ weight }) => weight).reduce((a, b) => a + b) < used
  );
}

/** Options for `locks.list`. */
export interface ListOptions {
  /** Filters locks by name prefix. Default: all locks. */
  readonly prefix?: string;
  /** Cursor from the previous page. Omit it for the first page. */
  readonly cursor?: string;
  /** Approximate number of database keys to scan per page. Range: 1 to 1,000. Default: 100. */
  readonly limit?: number;
}

/** A page of results from `locks.list`. */
export interface LockPage {
  readonly locks: readonly Inspection[];
  /** Cursor for the next page, or `undefined` on the last page. An empty page isn't necessarily the last. */
  readonly cursor: string | undefined;
}

export async function listLockPage(
  commands: LockCommands,
  clock: Clock,
  options: ListOptions = {},
): Promise<LockPage> {
  const {
    prefix = "",
    cursor = "0",
    limit = 100,
  } = checkKnown(options, ["prefix", "cursor", "limit"], "list option");
  checkPrefixAndCursor(prefix, cursor);
  checkWhole("limit", limit, 1, 1000);
  const { names, inspections, cursor: nextCursor } = await commands.list({ prefix, cursor, limit }, {});
  const replies = inspections ?? (await inspectNames(commands, names));
  const nowEpochMs = clock.wall();
  const existingLocks = replies.flatMap((reply, i) =>
    reply && reply.kind !== "unused" ? [toInspection(names[i] ?? "", reply, nowEpochMs)] : [],
  );
  return { locks: existingLocks, cursor: nextCursor === "0" ? undefined : nextCursor };
}

async function inspectNames(
  commands: LockCommands,
  names: readonly string[],
): Promise<(InspectReply | undefined)[]> {
  const inspectName = (name: string) => commands.inspect(name, INSPECT_LIMIT, {}).catch(ignoreUnreadable);
  if (!commands.inspectAll) return Promise.all(names.map(inspectName));
  const replies = await commands.inspectAll(names, INSPECT_LIMIT, {});
  // The batch script checks `gone` for only a few waiters per lock. If a lock has more than one waiter, inspect that
  // lock separately.
  return Promise.all(
    names.map((name, i) => ((replies[i]?.waiting ?? 0) > 1 ? inspectName(name) : replies[i])),
  );
}
