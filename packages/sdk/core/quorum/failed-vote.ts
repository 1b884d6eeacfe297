import type { AcquireAllReply } from "../commands/replies.ts";
import { groupBy } from "../commands/slots.ts";
import { noMajority } from "./node-errors.ts";
import type { Quorum, QuorumNode } from "./quorum.ts";
import type { VoteResult } from "./vote.ts";

export type Outcome =
  | Extract<AcquireAllReply, { status: "granted" | "ended" }>
  | (Extract<AcquireAllReply, { status: "held" }> & {
      /**
       * The first node that rejected the try. Set only if a majority rejected the try, or if this was the only node
       * contacted.
       */
      readonly rejectedBy: QuorumNode | undefined;
    });

/**
 * Returns the outcome of a try that didn't win a majority.
 *
 * @throws HoldfastError if too few nodes voted.
 */
export function explainDefeat(quorum: Quorum, votes: ReadonlyMap<QuorumNode, VoteResult>): Outcome {
  const { majority, nodes } = quorum;
  const all = [...votes].map(([node, vote]) => ({ node, ...vote }));
  const errors = all.flatMap((vote) => ("error" in vote ? [vote.error] : []));
  const mismatch = errors.find(({ code }) => code === "kind-mismatch");
  if (mismatch) throw mismatch;
  const ended = all.filter(({ vote }) => vote === "ended").length;
  const held = all.flatMap((vote) => (vote.vote === "no" ? [vote] : []));
  if (ended >= majority || (ended > 0 && held.length === 0)) return { status: "ended" };
  const [first] = held;
  if (first) {
    const yes = all.filter(({ vote }) => vote === "yes").map(() => 0);
    const free = [...yes, ...held.map(({ freeInMs }) => freeInMs)].sort((a, b) => a - b);
    return {
      status: "held",
      blocked: first.blocked,
      freeInMs: free[majority - 1] ?? Math.max(...free),
      heldForMs: Math.max(...held.map(({ heldForMs }) => heldForMs)),
      serverNow: first.serverNow,
      rejectedBy: held.length >= majority ? first.node : undefined,
    };
  }
  const message = `fewer than ${majority} of the ${nodes.length} quorum nodes voted in time.`;
  throw noMajority(quorum, errors, `${message} ${explainMissingVotes(all)}.`);
}

function explainMissingVotes(all: readonly (VoteResult & { readonly node: QuorumNode })[]): string {
  const waits = all.flatMap((vote) => (vote.vote === "barred" && vote.forMs > 0 ? [vote.forMs] : []));
  const explain = (vote: VoteResult) => {
    if (vote.vote === "silent") return "no response";
    if (vote.vote === "refused") return "refused";
    if (vote.vote !== "barred") return "";
    return vote.forMs > 0
      ? `new or restarted, and can't vote for at least ${Math.ceil(Math.min(...waits) / 1000)} s (to initialize a ` +
          "new quorum, call foundQuorum once with your locks' namespace)"
      : "restarted, and can't vote until a majority of nodes respond with their data intact";
  };
  const reasons = groupBy(all.filter(explain), explain).map(
    (group) => `${group.map(({ node }) => node.label).join(", ")}: ${explain(group[0])}`,
  );
  return reasons.join("; ") || "the votes expired before the fencing token was written";
}
