import { expect, it } from "vitest";
import type { Reply } from "../store/store.ts";
import { decodeAcquire, decodeAcquireAll, decodeInspect, decodeNumbers } from "./replies.ts";

// test/properties/invalid-responses.test.ts checks that each call decodes its reply.

const inspected = (kind: string, mode: string, metadata = "-"): Reply => {
  const holder = ["hash", 200, 7, 1, mode, metadata, 0];
  return [kind, 1, 1, 7, 100, 0, 0, holder, []];
};

it.each<[string, () => unknown]>([
  ["a grant with fencing token 0", () => decodeAcquire(["granted", 0, 1000, "owner", 1])],
  ["a grant that is longer than the longest lease", () => decodeAcquire(["granted", 1, 2e12, "owner", 1])],
  ["a grant with too few fencing tokens", () => decodeAcquireAll(["granted", 1000, "owner", 9, 5], 2)],
  ["an unknown word", () => decodeAcquire(["other", 1, 1, 1, 1])],
  ["too few numbers", () => decodeNumbers([5], 2)],
  ["too many numbers", () => decodeNumbers([5, 0, 1], 2)],
  ["an incomplete row", () => decodeInspect(["mutex", 1, 1, 7, 100, 0, 0, ["hash", 200], []])],
  ["a latch in the place of a lock", () => decodeInspect(inspected("latch", "shared"))],
  ["an unknown kind", () => decodeInspect(inspected("other", "shared"))],
  ["an unknown mode", () => decodeInspect(inspected("mutex", "both"))],
])("%s is no valid reply", (_, decode) => {
  expect(decode).toThrow(expect.objectContaining({ code: "unavailable" }));
});

it("metadata that is not JSON is ignored, so that the rest of an inspection can be shown", () => {
  const { holders } = decodeInspect(inspected("mutex", "shared", "{"));
  expect(holders).toMatchObject([{ hash: "hash", metadata: undefined }]);
});
