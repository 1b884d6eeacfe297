import { HOUR_MS } from "../../inputs.ts";
import type { Scenarios } from "../scenario.ts";

export const VALUE_SCENARIOS = {
  guard: {
    async record({ build, store }) {
      await build.createGuard({ store }).set("balance", "100", { fence: 7 });
    },
  },

  // a89e7559 notes a failed write in the lock's record.
  updateAfterConflict: {
    since: "a89e7559",
    async record({ locks }) {
      await locks.update("counter", () => "1");
      const overtake = () => locks.update("counter", () => "41", { lock: "other" }).then(() => "lost");
      return { error: await locks.update("counter", overtake).catch(({ code }) => code) };
    },
  },

  writeReceipt: {
    since: "4bda6a2b",
    async record({ locks }) {
      let attempt = "";
      await locks.update("counter", (_, lease) => {
        // Without an `attemptId`, the owner token is also the attempt.
        attempt = lease.owner;
        return "1";
      });
      return { attempt };
    },
  },

  isFirst: {
    since: "3c334bc0",
    async record({ build, store }) {
      await build.isFirst("welcome", { forMs: HOUR_MS, store });
    },
  },
} satisfies Scenarios;
