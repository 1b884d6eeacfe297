import { groupBy } from "../array-helpers.ts";
import type { InspectReply } from "../commands/decode-replies.ts";
import { listNamedLocks } from "../commands/list-locks.ts";
import type { ListedLock } from "../commands/read-lock-records.ts";
import { isUnreadableRecord } from "../commands/run-lock-script.ts";
import type { RunOptions } from "../store/store.ts";
import { findRepeatedValue, nthLargest } from "./majority-math.ts";
import { noMajorityError } from "./node-errors.ts";
import { readHealth } from "./node-health.ts";
import type { QuorumClient } from "./quorum.ts";
import { sendToAllNodes } from "./send-to-nodes.ts";

/**
 * Returns each lock's state with per-node details, or `undefined` for a name that isn't a lock. A lock is considered
 * held if the nodes reporting the same attempt, plus any unresponsive nodes, form a majority.
 *
 * @throws HoldfastError `unavailable` if no majority responds.
 */
export async function inspectOnQuorum(
  client: QuorumClient,
  names: readonly string[],
  maxListedCallers: number,
  options: RunOptions,
): Promise<(InspectReply | undefined)[]> {
  if (names.length === 0) return [];
  const [{ replies, values, errors }, nodeHealths] = await Promise.all([
    sendToAllNodes(client, options, (node, nodeOptions) =>
      client.commandsFor(node).inspectAll(names, maxListedCallers, nodeOptions),
    ),
    readHealth(client, options),
  ]);
  if (values.length < client.majority) throw noMajorityError(client, errors);
  return names.map((_, i) => {
    const lockStates = values.flatMap((nodeStates) => nodeStates[i] ?? []);
    // A node has something other than a lock at this key.
    if (lockStates.length < values.length) return undefined;
    const nodes = nodeHealths.map(({ latencyMs, ...node }, nodeIndex) => {
      const reply = replies[nodeIndex];
      const nodeLockState = reply && "value" in reply ? reply.value[i] : undefined;
      const hash = nodeLockState?.holders[0]?.hash ?? "";
      return { ...node, latencyMs: Math.round(latencyMs), hash, fence: nodeLockState?.fence ?? 0 };
    });
    return { ...mergeNodeStates(client, lockStates), nodes };
  });
}

/** For a name that isn't a lock, returns a node's error describing what's stored there, if any. */
export async function findUnreadableRecordError(
  client: QuorumClient,
  name: string,
  options: RunOptions,
): Promise<unknown> {
  const { errors } = await sendToAllNodes(client, options, (node, nodeOptions) =>
    client.commandsFor(node).inspect(name, 1, nodeOptions),
  );
  return errors.find(isUnreadableRecord);
}

function mergeNodeStates(client: QuorumClient, nodeLockStates: readonly InspectReply[]): InspectReply {
  const { majority } = client;
  const statesWithHolder = findMajorityGroup(
    client,
    nodeLockStates.length,
    nodeLockStates,
    ({ holders }) => holders[0]?.hash,
  );
  const existingLockStates = nodeLockStates.filter(({ kind }) => kind !== "unused");
  const [baseLockState] = (statesWithHolder ??
    (existingLockStates.length > 0 ? existingLockStates : nodeLockStates)) as [InspectReply];
  const fence = findMajorityFence(
    nodeLockStates.map((state) => state.fence),
    majority,
  );
  const freeLockState = { ...baseLockState, used: 0, fence, waiting: 0, holders: [], waiters: [] };
  const [holder] = baseLockState.holders;
  if (!statesWithHolder || !holder) return freeLockState;
  // Each node has its own clock, so only durations can be compared.
  const remainingDurations = statesWithHolder.map(
    (state) => (state.holders[0]?.expiry ?? 0) - state.serverNow,
  );
  const holderFence = findMajorityFence(
    statesWithHolder.map((state) => state.holders[0]?.fence ?? 0),
    majority,
  );
  return {
    ...freeLockState,
    used: 1,
    // A node that missed the grant has an older token, or none.
    fence: Math.max(fence, holderFence),
    holders: [
      {
        ...holder,
        expiry:
          baseLockState.serverNow +
          nthLargest(remainingDurations, Math.min(majority, remainingDurations.length)),
        fence: holderFence,
        // A node that lost its data and voted again may lack the metadata.
        metadata: statesWithHolder
          .map(({ holders }) => holders[0]?.metadata)
          .find((json) => json !== undefined),
      },
    ],
  };
}

/**
 * Returns the fencing token recorded by a majority. The greatest token isn't reliable, because a node that voted late
 * may have one that was never granted. If too few nodes respond to show a majority, returns the smallest token, which
 * never exceeds the lease's.
 */
function findMajorityFence(fences: readonly number[], majority: number): number {
  return findRepeatedValue(fences, majority) ?? Math.min(...fences);
}

/**
 * Returns the node states that report the same holder, if those nodes plus any unresponsive ones form a majority.
 *
 * @param replyCount - The number of nodes that responded.
 */
function findMajorityGroup<T>(
  { majority, nodes }: QuorumClient,
  replyCount: number,
  nodeLockStates: readonly T[],
  getHolderId: (state: T) => string | undefined,
): [T, ...T[]] | undefined {
  const minGroupSize = Math.max(majority - (nodes.length - replyCount), 1);
  return [...groupBy(nodeLockStates.filter(getHolderId), getHolderId).values()].find(
    (group) => group.length >= minGroupSize,
  );
}

/** The holder is omitted unless a majority agrees on it. */
export async function listQuorumLocks(
  client: QuorumClient,
  names: readonly string[],
  options: RunOptions,
): Promise<ListedLock[]> {
  const { values, errors } = await sendToAllNodes(client, options, ({ store }, nodeOptions) =>
    listNamedLocks(store, client.namespace, names, nodeOptions),
  );
  if (values.length < client.majority) throw noMajorityError(client, errors);
  return [...groupBy(values.flat(), ({ name }) => name).values()].map((locks) => {
    const statesWithHolder = findMajorityGroup(client, values.length, locks, ({ holder }) => holder?.hash);
    if (!statesWithHolder) return { ...locks[0], used: 0, holders: 0, holder: undefined };
    // A node that lost its data and voted again may lack the metadata.
    return statesWithHolder.find(({ holder }) => holder?.metadata !== undefined) ?? statesWithHolder[0];
  });
}
