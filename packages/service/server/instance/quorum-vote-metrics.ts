import type { LockEvent, NodeVote } from "@holdfast/sdk";
import { formatMetricFamily, formatSample } from "../prometheus-format.ts";
import type { Service } from "./service-state.ts";
import { memoizePerService } from "./service-state.ts";

/**
 * Quorum event counts, kept in each isolate's memory. Every quorum request produces one vote per node, which is too
 * many to store in the database.
 */
const getQuorumCounters = /* @__PURE__ */ memoizePerService(({ nodes }) => ({
  votes: new Map<string, Map<NodeVote, number>>(nodes?.labels.map((label) => [label, new Map()])),
  underReplicated: 0,
}));

export function countQuorumEvent(service: Service, event: LockEvent): void {
  const counters = getQuorumCounters(service);
  if (event.type === "under-replicated") counters.underReplicated++;
  if (event.type !== "voted") return;
  const votes = counters.votes.get(event.node);
  votes?.set(event.vote, (votes.get(event.vote) ?? 0) + 1);
}

const VOTE_TYPES = ["yes", "no", "barred", "silent", "refused"] as const;

export function formatQuorumCounters(service: Service): string {
  const { votes, underReplicated } = getQuorumCounters(service);
  const [votesMetric, replicationMetric] = [
    "holdfast_node_votes_total",
    "holdfast_under_replicated_total",
  ] as const;
  const voteSamples = [...votes].flatMap(([label, countByVote]) =>
    VOTE_TYPES.map((vote) => formatSample(votesMetric, { node: label, vote }, countByVote.get(vote) ?? 0)),
  );
  return (
    formatMetricFamily(
      votesMetric,
      "counter",
      "Number of replies this service instance received from quorum nodes.",
      voteSamples,
    ) +
    formatMetricFamily(
      replicationMetric,
      "counter",
      "Number of this service instance's requests that were not acknowledged by enough replicas.",
      [`${replicationMetric} ${underReplicated}`],
    )
  );
}
