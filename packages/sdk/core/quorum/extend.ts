import { type Claim, UNQUEUED } from "../commands/target.ts";
import type { RunOptions } from "../store/store.ts";
import { poll } from "./collect-replies.ts";
import { checkVersions, noMajority } from "./node-errors.ts";
import { deductDrift, type QuorumClient, type QuorumNode } from "./quorum.ts";
import { endAttempt } from "./release.ts";
import { createRound } from "./round.ts";
import { toAttempt } from "./try-acquire.ts";
import { proposeFence, requestVote } from "./vote.ts";

interface HeldName extends Claim {
  readonly name: string;
  readonly ttlMs: number;
}

/**
 * Extends leases. For each lease, returns the milliseconds granted by a majority, 0 if it lost its majority (its
 * remaining votes are then withdrawn), or -1 if too few nodes responded.
 *
 * @throws HoldfastError `unavailable` if the result would be -1 for all leases.
 */
export async function extend(
  client: QuorumClient,
  leases: readonly HeldName[],
  options: RunOptions,
): Promise<number[]> {
  const holding: QuorumNode[] = [];
  const send = async (node: QuorumNode, nodeOptions: RunOptions) => {
    const names = leases.map(({ name }) => name);
    const numbers = checkVersions(names, await client.commandsFor(node).extend(leases, nodeOptions));
    numbers.forEach((ms, i) => {
      if (ms > 0) holding[i] ??= node;
    });
    if (numbers.includes(0)) client.background(restore(node, numbers));
    return numbers;
  };
  const polling = poll(client, { count: leases.length, retries: 0, send }, options);
  /**
   * Restores leases that the majority has but this node lacks. The node may have responded before the majority's result
   * was known, so this waits for that result first.
   */
  async function restore(node: QuorumNode, numbers: readonly number[]): Promise<void> {
    const { results } = await polling;
    const lacking = leases.map((lease, i) => {
      const isLacking = numbers[i] === 0 && (results[i] ?? 0) > 0;
      return isLacking ? regain(client, node, lease, holding[i]) : undefined;
    });
    await Promise.all(lacking);
  }
  const { results, errors } = await polling;
  if (results.every((ms) => ms === undefined)) throw noMajority(client, errors);
  for (const [i, lease] of leases.entries())
    if (results[i] === 0) client.background(endAttempt(client, [lease.name], toAttempt(lease), {}));
  return results.map((ms = -1) => (ms > 0 ? deductDrift(client, ms) : ms));
}

/**
 * Requests a new vote from a node that's missing a lease the majority holds. That happens when the node lost its data
 * or was unreachable. Without this, a long-lived lease would lose a vote with each replaced node and eventually lose
 * its majority.
 *
 * @param holding - A node that knows the lease's fencing token and metadata.
 */
async function regain(
  client: QuorumClient,
  node: QuorumNode,
  lease: HeldName,
  holding: QuorumNode | undefined,
): Promise<void> {
  const { name, ttlMs } = lease;
  const { send, decided } = createRound(client, {});
  decided();
  const state =
    holding && (await send(holding, (options) => client.commandsFor(holding).inspect(name, 1, options)));
  const holder = state && "value" in state ? state.value.holders[0] : undefined;
  const metadata = holder?.metadata === undefined ? "" : JSON.stringify(holder.metadata);
  await requestVote(client, send, node, {
    names: [name],
    claim: lease,
    terms: { ...UNQUEUED, ttlMs, metadata },
    fence: holder?.fence ?? proposeFence(client),
  });
}
