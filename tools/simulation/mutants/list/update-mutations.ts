import type { MutationsByFile } from "../load-mutant.ts";

/** Bugs in background releases and in commands piggybacked on an acquire or release. */
export const UPDATE_MUTATIONS: MutationsByFile = {
  "core/lua/lib/write-once.lua": {
    "update-written-again": {
      description: "A repeated request writes again, over the value of a later holder.",
      find: "  local status = receipt or write_if_held(locks, lease, write)\n",
      replace:
        "  if receipt then write(function() end, false) end\n" +
        "  local status = receipt or write_if_held(locks, lease, write)\n",
      primitive: "update",
      scene: "busy",
      faults: ["repeat", "lose-reply"],
      seed: 2,
    },
    "write-without-a-receipt": {
      description:
        "A write that others wait for leaves no receipt, so its repetition does not get the first answer.",
      find: "  store_receipt(status, holder.expires_at)\n",
      replace: "",
      primitive: "update",
      scene: "busy",
      faults: ["repeat", "lose-reply"],
      seed: 2,
    },
    "update-without-the-lease": {
      description: "A value is written although its lease has ended.",
      find: "  if not holder then return 'lost' end\n",
      replace: "  if not holder then return write(function() end, false) end\n",
      primitive: "update",
      scene: "busy",
      faults: ["delay"],
    },
  },
  "core/lua/commit-transaction.lua": {
    "stopped-transaction-begun-again": {
      description: "The repetition of a stopped script applies the writes of a transaction a second time.",
      find: "  if was_stopped then return 'uncertain' end\n",
      replace: "",
      primitive: "update",
      scene: "busy",
      faults: ["stop-script"],
    },
  },
  "core/lua/write-and-release.lua": {
    "own-write-taken-for-a-conflict": {
      description:
        "The repetition of a stopped script reports the value that it wrote as that of another writer.",
      find: "    begin()\n",
      replace: "",
      primitive: "update",
      scene: "busy",
      faults: ["stop-script"],
    },
  },
  "core/calls/release-with-writes.ts": {
    "unanswered-update-denied": {
      description: "A write without an answer is reported as one that has not happened.",
      find: "throw mayHaveWritten ? toUnknownOutcomeError(error) : error;",
      replace: "throw error;",
      primitive: "update",
      scene: "busy",
      faults: ["lose-reply", "status", "garbage", "partition"],
      seed: 2,
    },
  },
  "core/calls/background-releases.ts": {
    "own-release-in-the-way": {
      description: "A client's next call overtakes its own release in the background.",
      find: "return releases.length === 0 ? sendRequest()",
      replace: "return releases ? sendRequest()",
      primitive: "mutex",
      scene: "busy",
      faults: [],
      seed: 2349,
    },
  },
};
