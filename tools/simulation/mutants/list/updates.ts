import type { Mistakes } from "../mutant.ts";

/** Mistakes in work that travels with a grant or a release, and in releases that nobody waits for. */
export const UPDATES: Mistakes = {
  "commands/scripts/write-and-release.lua": {
    "update-written-again": {
      what: "A repeated request writes again, over the value of a later holder.",
      find: "  status = find_ended_status(lock.record)\n",
      replace: "  status = find_ended_status(lock.record)\n  if status == 'repeated' then write() end\n",
      primitive: "update",
      scene: "busy",
      faults: ["repeat", "lose-reply"],
    },
    "update-without-the-lease": {
      what: "A value is written although its lease has ended.",
      find: "if status == 'lost' or status == 'forgotten' then return { 0, status } end",
      replace: "if status == 'lost' or status == 'forgotten' then\n  write()\n  return { 1, 'written' }\nend",
      primitive: "update",
      scene: "shards",
      faults: ["delay"],
      seed: 816,
    },
    "own-write-taken-for-a-conflict": {
      what: "The repetition of a stopped script reports the value that it wrote as that of another writer.",
      find: "    begin()\n",
      replace: "",
      primitive: "update",
      scene: "busy",
      faults: ["stop-script"],
    },
  },
  "kinds/update.ts": {
    "unanswered-update-denied": {
      what: "A write without an answer is reported as one that has not happened.",
      find: "throw mayHaveRun ? unknownOutcome(key, name, error) : error;",
      replace: "throw error;",
      primitive: "update",
      scene: "busy",
      faults: ["lose-reply", "status", "garbage", "partition"],
      seed: 2,
    },
  },
  "client/background-releases.ts": {
    "own-release-in-the-way": {
      what: "A client's next call overtakes its own release in the background.",
      find: "return releases.length === 0 ? call()",
      replace: "return releases ? call()",
      primitive: "mutex",
      scene: "busy",
      faults: [],
      seed: 2349,
    },
  },
};
