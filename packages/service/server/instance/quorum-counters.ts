import type { LockEvent, NodeVote } from "@holdfast/sdk";
import { family, sample } from "../prometheus.ts";
import type { Service } from "./service.ts";
import { perService } from "./service.ts";

/**
 * Quorum event counts, kept in each isolate's memory. Every quorum request produces one vote per node, which is too
 * many to store in the database.
 */
const getNotices = /* @__PURE__ */ perService(({ nodes }) => ({
  votes: new Map<string, Map<NodeVote, number>>(nodes?.labels.map((label) => [label, new Map()])),
  underReplicated: 0,
}));

export function countNotice(service: Service, event: LockEvent): void {
  const notices = getNotices(service);
  if (event.type === "under-replicated") notices.underReplicated++;
  if (event.type !== "voted") return;
  const votes = notices.votes.get(event.node);
  votes?.set(event.vote, (votes.get(event.vote) ?? 0) + 1);
}

const VOTES = ["yes", "no", "barred", "silent", "refused"] as const;

export function notices(service: Service): string {
  const { votes, underReplicated } = getNotices(service);
  const [node, replicas] = ["holdfast_node_votes_total", "holdfast_under_replicated_total"] as const;
  const counts = [...votes].flatMap(([label, of]) =>
    VOTES.map((vote) => sample(node, { node: label, vote }, of.get(vote) ?? 0)),
  );
  return (
    family(node, "counter", "Number of replies this service instance received from quorum nodes.", counts) +
    family(
      replicas,
      "counter",
      "Number of this service instance's requests that were not acknowledged by enough replicas.",
      [`${replicas} ${underReplicated}`],
    )
  );
}
