import type { MutationsByFile } from "../load-mutant.ts";

/** Bugs in the quorum protocol. */
export const QUORUM_MUTATIONS: MutationsByFile = {
  "core/lua/vote.lua": {
    "any-token-taken": {
      description: "A node takes the token that a client proposes, though it has a greater one.",
      find: "  return math.max(latest + 1, proposed_fence)",
      replace: "  return proposed_fence",
      seed: 1,
    },
    "votes-for-everybody": {
      description: "A node gives its vote to each new attempt, even if another one has it.",
      find: "local busy = find_busy(locks)",
      replace: "for _, lock in ipairs(locks) do lock.record.holders = {} end\nlocal busy = find_busy(locks)",
      seed: 1,
    },
  },
  "core/lua/lib/quorum-membership.lua": {
    "restart-votes-at-once": {
      description: "A node that came back without its data, or is new, votes at once.",
      find: "    state = Membership.RECOVERING,",
      replace: "    state = Membership.VOTING,",
      faults: ["lose-data", "isolate-server"],
      seed: 4,
    },
    "restart-waits-too-little": {
      description: "A node that came back is admitted before the leases have ended that it forgot.",
      find: "recovered_at = Clock.now() + recovery_ms,",
      replace: "recovered_at = Clock.now(),",
      faults: ["lose-data", "isolate-server"],
      seed: 16,
    },
    "restart-unnoticed": {
      description: "A node that came back with an old copy of its data goes on as if it had all of it.",
      find: "not member or has_restarted(member, run_id)",
      replace: "not member",
      faults: ["failover", "isolate-server"],
      seed: 23,
    },
  },
  "core/lua/membership.lua": {
    "admitted-without-a-floor": {
      description: "A node that forgot its fences goes on by its own clock.",
      find: "member.max_fence, tonumber(min_fence))",
      replace: "member.max_fence)",
      faults: [],
    },
  },
  "core/quorum/quorum.ts": {
    "majority-off-by-one": {
      description: "Half of the nodes are enough.",
      find: "Math.floor(nodes.length / 2) + 1",
      replace: "Math.floor(nodes.length / 2)",
      seed: 1,
    },
  },
  "core/quorum/acquire-majority.ts": {
    "nothing-given-back": {
      description: "The votes of a failed try are not withdrawn.",
      find: ".filter((node) => matchesVote(voteCollector.votes.get(node)))",
      replace: ".filter(() => false)",
      faults: [],
      seed: 2,
    },
    "silent-nodes-left-out": {
      description: "A failed try withdraws only the votes that it knows of.",
      find: '(vote) => !vote || "error" in vote',
      replace: "() => false",
      seed: 26,
    },
    "smallest-fence": {
      description: "The fencing token is the smallest that was proposed.",
      find: "Math.max(...voters.flatMap(",
      replace: "Math.min(...voters.flatMap(",
      seed: 1,
    },
    "counted-from-the-answers": {
      description: "A lease counts from the arrival of the answers.",
      find: `if (outcome.status === "granted" &&`,
      replace: `options.onSend?.();\n  if (outcome.status === "granted" &&`,
      faults: ["delay", "slow-server"],
      seed: 12,
    },
  },
  "core/quorum/vote-collector.ts": {
    "no-write-back": {
      description: "The greatest fencing token is not written to any node.",
      find: "if (!this.#client.writeBack || ",
      replace: "if (true || ",
      seed: 2,
    },
    "write-back-to-one": {
      description: "The fencing token counts when one node has it.",
      find: "confirmedVoters.length >= this.#client.majority) return confirmedVoters;",
      replace: "confirmedVoters.length >= 1) return this.#getVoters();",
      seed: 2,
    },
  },
  "core/quorum/collect-majority-replies.ts": {
    "extended-by-a-minority": {
      description: "A lease continues if one node says so.",
      find: "if (yesVotes.length >= majority) return nthLargest(yesVotes, majority);",
      replace: "if (yesVotes.length >= 1) return nthLargest(yesVotes, 1);",
      faults: ["isolate-server", "lose-request"],
      seed: 40,
    },
  },
};
