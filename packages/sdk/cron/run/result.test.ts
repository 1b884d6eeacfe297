import { expect, it } from "vitest";
import { encodeResult } from "./result.ts";

it("stops reading a result once it is too long to store", () => {
  let reads = 0;
  const rows = Array.from({ length: 10_000 }, () => ({ toJSON: () => ++reads }));
  expect(encodeResult(rows, 100)).toMatchObject({ json: null, refusal: expect.stringContaining("100") });
  expect(reads).toBeLessThan(200);
});

it("stores a result of exactly the longest length", () => {
  const result = { bytes: Uint8Array.of(1, 2, 3), none: undefined, list: [0, [0], new Set([0])] };
  const { json } = encodeResult(result, 1000);
  expect(encodeResult(result, json?.length ?? 0).json).toBe('{"bytes":[1,2,3],"list":[0,[0],[0]]}');
});
