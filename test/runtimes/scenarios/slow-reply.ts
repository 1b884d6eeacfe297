import { createLocks, restStore } from "holdfast";
import { equal, pause, type Scenario } from "./scenario.ts";

/** A slow reply makes Holdfast pass `fetch` options that only some runtimes know. The others must still work. */
export const slowReply: Scenario = {
  name: "slow reply",
  async run({ name, namespace, slowGatewayUrl: url, token }) {
    const isHeld = async () =>
      (
        await createLocks({ store: restStore({ url, token, retry: { retries: 0 } }), namespace }).inspect(
          name,
        )
      ).held;
    equal(await Promise.all([isHeld(), pause(1100).then(isHeld)]), [false, false], "both calls' results");
  },
};
