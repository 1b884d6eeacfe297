import { scanKeys } from "../commands/list-keys.ts";
import { listNamedLocks } from "../commands/list-locks.ts";
import { parseName } from "../names.ts";
import type { RunOptions } from "../store/store.ts";
import { noMajority } from "./node-errors.ts";
import type { Quorum } from "./quorum.ts";
import { type AskNode, createRound } from "./round.ts";

/** Where a scan continues. */
interface Position {
  readonly index: number;
  /** How many nodes before that one did not answer. */
  readonly silent: number;
  readonly nodeCursor: string;
}

/**
 * Returns a page of record keys, after the next cursor.
 *
 * A lock is on a majority of the nodes, so scanning `nodes.length - majority + 1` of them finds every lock. They are
 * scanned one after the other, and each page omits keys that an earlier node has.
 *
 * @throws HoldfastError `unavailable` when too few nodes answer.
 */
export async function scan(
  quorum: Quorum,
  cursor: string,
  pattern: string,
  count: number,
  options: RunOptions,
): Promise<[string, ...string[]]> {
  const { majority, nodes } = quorum;
  const { ask } = createRound(quorum, options);
  const { index, silent, nodeCursor } = decodeCursor(cursor);
  const node = nodes[index];
  if (!node) return ["0"];
  const page = await ask(node, (run) => scanKeys(node.store, nodeCursor, pattern, count, run));
  if ("error" in page) {
    options.signal?.throwIfAborted();
    if (page.error.isForeign) throw page.error.cause;
    if (page.error.code !== "unavailable") throw page.error;
    if (silent + 1 >= majority) throw noMajority(quorum, [page.error]);
    return [encodeCursor({ index: index + 1, silent: silent + 1, nodeCursor: "0" })];
  }
  const [next = "0", ...found] = page.value;
  const keys = await omitListed(ask, nodes.slice(0, index), [...new Set(found)]);
  if (next !== "0") return [encodeCursor({ index, silent, nodeCursor: next }), ...keys];
  const isLast = index + 1 - silent > nodes.length - majority;
  return [isLast ? "0" : encodeCursor({ index: index + 1, silent, nodeCursor: "0" }), ...keys];
}

/** Returns the keys of locks that none of the earlier nodes has. */
async function omitListed(
  ask: AskNode,
  earlier: Quorum["nodes"],
  keys: readonly string[],
): Promise<string[]> {
  const [namespace] = keys[0]?.split(":{", 1) ?? [];
  if (namespace === undefined) return [];
  const names = keys.map((key) => parseName(namespace, key));
  const known = await Promise.all(
    earlier.map((other) => ask(other, (run) => listNamedLocks(other.store, namespace, names, run))),
  );
  const listed = new Set(
    known.flatMap((answer) => ("value" in answer ? answer.value : [])).map(({ name }) => name),
  );
  return keys.filter((_, i) => !listed.has(names[i] ?? ""));
}

/** One digit for the node's index, one for the silent nodes, a dot, and the node's own cursor. */
function encodeCursor({ index, silent, nodeCursor }: Position): string {
  return `${index * 10 + silent}.${nodeCursor}`;
}

function decodeCursor(cursor: string): Position {
  const [digits = "0", nodeCursor = "0"] = cursor.split(/\.(.*)/);
  return { index: Math.floor(Number(digits) / 10), silent: Number(digits) % 10, nodeCursor };
}
