import { expect, it } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { instant } from "../../../packages/sdk/core/clock.ts";
import { createQuorum } from "../../../packages/sdk/core/quorum/quorum.ts";
import { decodeVote, proposeFence } from "../../../packages/sdk/core/quorum/vote.ts";
import type { Reply, Store } from "../../../packages/sdk/core/store/store.ts";

it.each<[string, Reply, string]>([
  ["a reply that the name belongs to another kind of lock", ["kind", "semaphore", 3], "kind-mismatch"],
  ["a reply that a newer version wrote the record", ["newer"], "refused"],
  ["a vote without fencing tokens", ["e", "granted", 1000, "o", 5], "unavailable"],
  ["a vote with too few fencing tokens", ["e", "granted", 1000, "o", 5, 7], "unavailable"],
  [
    "a fencing token from a clock that is far ahead",
    ["e", "granted", 1000, "o", 5, 7, Number.MAX_SAFE_INTEGER],
    "unavailable",
  ],
  ["a 'held' reply for a lock that wasn't requested", ["e", "held", 3, 30, 40, 5], "unavailable"],
  ["a truncated reply", ["e", "held", 1], "unavailable"],
  ["a reply from a different script", ["queued", 1, 1, 1, 1], "unavailable"],
  ["an empty reply", null, "unavailable"],
])("decodeVote throws on %s", (_, reply, code) => {
  expect(() => decodeVote(reply, ["a", "b"])).toThrow(expect.objectContaining({ code }));
});

it("proposeFence uses the time that a majority of nodes has reached, ignoring one wrong clock", async () => {
  const clock = manualClock(1_000_000);
  const stores = [1, 2, 3].map((): Store => ({ run: async () => null }));
  const quorum = createQuorum("test", stores, { clock });
  const seen = (node: number, serverNow: number) =>
    Object.assign(quorum.nodes[node] ?? {}, { seen: { sentAt: instant(clock), serverNow } });
  expect(proposeFence(quorum), "without an answer, its own time").toBe(1_000_000_000);
  seen(0, 5_000_000);
  seen(1, 9_999_999);
  seen(2, 5_000_200);
  expect(proposeFence(quorum)).toBe(5_000_200_000);
  await clock.advance(300);
  expect(proposeFence(quorum)).toBe(5_000_500_000);
  seen(0, 5_000_600);
  expect(proposeFence(quorum)).toBe(5_000_600_000);
});
