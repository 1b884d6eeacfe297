import { describe, expect, it, vi } from "vitest";
import { lockedIfPossible } from "../../../packages/sdk/core/index.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { captureWarnings } from "../fail-open/outage-and-outcome-helpers.ts";
import { CALLS, type Links, nullIfHeld, useQuorumOverLinks } from "./support/quorum-over-links.ts";
import { UNAVAILABLE } from "./support/virtual-quorum.ts";

// Each race runs ten times, because its outcome depends on random delays.

const { connectOver } = useQuorumOverLinks();
captureWarnings();

// biome-ignore format: one layout per line
const LAYOUTS: Record<string, Links[]> = {
  "each is closest to a different node": [[1, 20, 20], [20, 1, 20], [20, 20, 1]],
  "a node is down": [[1, 20, "down"], [20, 1, "down"]],
  "only the loser waits for the deciding vote": [[1, 3, 60], [20, 1, 70]],
  "four nodes are tied": [[1, 1, 20, 20], [20, 20, 1, 1]],
};

describe.each(Object.entries(CALLS))("%s on a quorum, without waiting", (_, call) => {
  it.each(Object.entries(LAYOUTS))(
    "never has two winners and rarely stays split if %s",
    async (_, layout) => {
      let undecidedRounds = 0;
      for (let round = 0; round < 10; round++) {
        const outcomes = await Promise.allSettled(
          layout.map((links) => call(connectOver(links).locks, `a${round}`)),
        );
        const winners = outcomes.filter((outcome) => outcome.status === "fulfilled" && outcome.value);
        const failures = outcomes.filter((outcome) => outcome.status === "rejected");
        for (const { reason } of failures) expect(reason).toMatchObject(UNAVAILABLE);
        expect(winners.length).toBeLessThanOrEqual(1);
        if (failures.length > 0) undecidedRounds++;
        else expect(winners).toHaveLength(1);
      }
      // Retry delays are random, so callers can collide on every try. Without retries, a tie is never decided.
      expect(undecidedRounds).toBeLessThanOrEqual(1);
    },
  );
});

it("two distant callers settle a split vote in lockedIfPossible's two tries if a node is unresponsive", async () => {
  const layout: Links[] = [
    [1, 110, 5000],
    [110, 1, 5000],
  ];
  for (let round = 0; round < 10; round++) {
    const work = vi.fn(() => sleep(1000));
    await Promise.all(
      layout.map((links) =>
        lockedIfPossible(connectOver(links).locks, `a${round}`, { waitMs: 0 }, work).catch(nullIfHeld),
      ),
    );
    expect(work).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ name: `a${round}` }));
  }
});
