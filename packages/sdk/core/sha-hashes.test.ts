import { expect, it, vi } from "vitest";
import { sameDigest, sha256 } from "./sha-hashes.ts";

/** SHA-256 of "abc". */
const DIGEST = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

// A wrong secret changes nearly every character of its digest, so testing with one can't reveal a partial comparison.
it("sameDigest returns false if digests differ in any one character, in order, or in length", async () => {
  expect(sameDigest(await sha256("abc"), DIGEST)).toBe(true);
  const changed = [...DIGEST].map((_, i) => `${DIGEST.slice(0, i)}x${DIGEST.slice(i + 1)}`);
  for (const other of [...changed, `ab${DIGEST.slice(2)}`, DIGEST.slice(0, -1), ""])
    expect([sameDigest(DIGEST, other), sameDigest(other, DIGEST)], other).toEqual([false, false]);
});

// Timing is too noisy to assert on, so this counts the characters that are read.
it("sameDigest reads both digests in full, even if their first characters differ", () => {
  const charCodeAt = vi.spyOn(String.prototype, "charCodeAt");
  sameDigest(DIGEST, `x${DIGEST.slice(1)}`);
  const readCount = charCodeAt.mock.calls.length;
  charCodeAt.mockRestore();
  expect(readCount).toBe(2 * DIGEST.length);
});
