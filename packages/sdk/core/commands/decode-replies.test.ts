import { expect, it } from "vitest";
import type { Reply } from "../store/store.ts";
import { decodeAcquire, decodeAcquireAll, decodeInspect, decodeNumbers } from "./decode-replies.ts";

// test/properties/invalid-responses.simulation.test.ts checks that each call decodes its reply.

const inspected = (kind: string, mode: string, metadata = "-"): Reply => {
  const holder = ["hash", 200, 7, 1, mode, metadata, 0];
  return [kind, 1, 1, 7, 100, 0, 0, holder, []];
};

it.each<[string, () => unknown]>([
  ["a grant with fencing token 0", () => decodeAcquire(["granted", 0, 1000, "owner", 1])],
  ["a grant longer than the maximum TTL", () => decodeAcquire(["granted", 1, 2e12, "owner", 1])],
  ["a grant with too few fencing tokens", () => decodeAcquireAll(["granted", 1000, "owner", 9, 5], 2)],
  ["an unknown status", () => decodeAcquire(["other", 1, 1, 1, 1])],
  ["too few numbers", () => decodeNumbers([5], 2)],
  ["too many numbers", () => decodeNumbers([5, 0, 1], 2)],
  ["an incomplete holder entry", () => decodeInspect(["mutex", 1, 1, 7, 100, 0, 0, ["hash", 200], []])],
  ["a latch where a lock is expected", () => decodeInspect(inspected("latch", "shared"))],
  ["an unknown lock kind", () => decodeInspect(inspected("other", "shared"))],
  ["an unknown holder mode", () => decodeInspect(inspected("mutex", "both"))],
])("decoding throws an unavailable error for a reply with %s", (_, decode) => {
  expect(decode).toThrow(expect.objectContaining({ code: "unavailable" }));
});

it("decodeInspect ignores metadata that isn't valid JSON and still returns the holder", () => {
  const { holders } = decodeInspect(inspected("mutex", "shared", "{"));
  expect(holders).toMatchObject([{ hash: "hash", metadata: undefined }]);
});
