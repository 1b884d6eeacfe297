import { checkKnown, checkWhole } from "../check.ts";
import type { Clock } from "../clock.ts";
import type { LockCommands } from "../commands/lock-commands.ts";
import { noLock } from "../commands/lock-scripts.ts";
import type { InspectReply } from "../commands/replies.ts";
import type { LockKind } from "../commands/target.ts";
import { checkListStart } from "../names.ts";
import type { NodeHealth, NodeState } from "../quorum/health.ts";
import type { Json } from "../values.ts";

/**
 * A waiter in the queue. Times are by the local clock, in milliseconds since the epoch, and accurate to the duration of
 * the request.
 */
export interface Waiter {
  /** SHA-1 of the attempt, in hex. It stays the same when the waiter becomes a holder. Proves nothing. */
  readonly hash: string;
  /** Position in the queue, from 1. */
  readonly position: number;
  readonly weight: number;
  readonly mode: string;
  readonly metadata: Json | undefined;
  readonly since: number;
  /** True if its client has no connection any more, or it has waited for longer than it wanted to. */
  readonly gone?: boolean;
}

/** A holder of a lock. */
export interface Holder extends Omit<Waiter, "position" | "gone"> {
  readonly fence: number;
  /** When the lease was last extended; missing if it never was. */
  readonly renewedAt?: number | undefined;
  readonly expiresAt: number;
}

/** The state of a quorum's node, and of a name on it. */
export interface InspectedNode extends NodeHealth {
  /** `hash` of the holder that it voted for. */
  readonly holder: string | undefined;
  /** The latest fencing token on this node. */
  readonly fence: number;
}

/** The state of a name at one moment. */
export interface Inspection {
  readonly name: string;
  /** `undefined` for an unknown name. */
  readonly kind: LockKind | undefined;
  readonly held: boolean;
  readonly capacity: number;
  /** The weight in use. */
  readonly used: number;
  /** At most 100. */
  readonly holders: readonly Holder[];
  /** At most 100; `waiting` counts all. */
  readonly waiters: readonly Waiter[];
  readonly waiting: number;
  /** The fencing token of the latest grant; 0 if none is known. */
  readonly lastFence: number;
  /** With a `quorumStore`: its nodes, in order. */
  readonly nodes?: readonly InspectedNode[];
}

export function inspection(name: string, reply: InspectReply, wallMs: number): Inspection {
  const { kind, capacity, used, fence, serverNow, waiting, holders, waiters, nodes } = reply;
  const local = (server: number) => Math.floor(wallMs + server - serverNow);
  return {
    name,
    kind: kind === "unused" ? undefined : kind,
    held: holders.length > 0,
    capacity,
    used,
    holders: holders.map(({ expiry, ...holder }) => {
      return { ...holder, since: local(holder.fence / 1000), expiresAt: local(expiry) };
    }),
    waiters: waiters.map((waiter, i) => ({ ...waiter, position: i + 1, since: local(waiter.since) })),
    waiting,
    lastFence: fence,
    ...(nodes && {
      nodes: nodes.map(({ hash, state, ...node }) => {
        return { ...node, state: state as NodeState, holder: hash || undefined };
      }),
    }),
  };
}

/** The most holders, and the most waiters, in an inspection. */
export const SHOWN = 100;

/** The options of `locks.list`. */
export interface ListOptions {
  /** Only names with this prefix. Default: all. */
  readonly prefix?: string;
  /** The cursor of the previous page. Default: the beginning. */
  readonly cursor?: string;
  /** About how many keys of the database to scan for a page. 1 to 1,000; default 100. */
  readonly limit?: number;
}

/** One page of the locks that `locks.list` has found. */
export interface LockPage {
  readonly locks: readonly Inspection[];
  /** For the next page; `undefined` after the last one. A page may be empty without being the last. */
  readonly cursor: string | undefined;
}

export async function list(
  commands: LockCommands,
  clock: Clock,
  options: ListOptions = {},
): Promise<LockPage> {
  const {
    prefix = "",
    cursor = "0",
    limit = 100,
  } = checkKnown(options, ["prefix", "cursor", "limit"], "list option");
  checkListStart(prefix, cursor);
  checkWhole("limit", limit, 1, 1000);
  const { names, inspections, cursor: next } = await commands.list({ prefix, cursor, limit }, {});
  const replies = inspections ?? (await inspectNames(commands, names));
  const wallMs = clock.wall();
  const known = replies.flatMap((reply, i) =>
    reply && reply.kind !== "unused" ? [inspection(names[i] ?? "", reply, wallMs)] : [],
  );
  return { locks: known, cursor: next === "0" ? undefined : next };
}

async function inspectNames(
  commands: LockCommands,
  names: readonly string[],
): Promise<(InspectReply | undefined)[]> {
  const inspect = (name: string) => commands.inspect(name, SHOWN, {}).catch(noLock);
  if (!commands.inspectAll) return Promise.all(names.map(inspect));
  const replies = await commands.inspectAll(names, SHOWN, {});
  // A script about many names checks few waiters of each for being gone, so a longer queue gets its own.
  return Promise.all(names.map((name, i) => ((replies[i]?.waiting ?? 0) > 1 ? inspect(name) : replies[i])));
}
