import { type Check, successFinding } from "../checks-and-findings.ts";

/**
 * Locks are safe with replicas, but the application's own reads under a lock may be stale. This check can't see the
 * replicas or the application's client, so it always gives advice.
 */
export const staleReadsCheck: Check = {
  id: "read-regions",
  optional: true,
  async run({ database }) {
    const findingText = "locks use the primary; your own reads under a lock may come from a lagging replica";
    const cure =
      database.over === "REST"
        ? "Use locks.update, or read with the @upstash/redis client that you passed to upstashStore(redis)."
        : "Use locks.update, or read from the primary.";
    return { ...successFinding(findingText), cure };
  },
};
