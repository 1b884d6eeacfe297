import { expect, it } from "vitest";
import { FULL_CODECS, LEGACY_CODECS } from "./codecs.ts";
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

it.each<[string, (read: () => void) => unknown]>([
  ["long texts", (read) => ({ toJSON: () => read() ?? "x".repeat(1000) })],
  ["long names", (read) => ({ toJSON: () => read() ?? { ["x".repeat(1000)]: 1 } })],
  ["empty objects", (read) => ({ toJSON: () => read() ?? Array(500).fill({}) })],
  [
    "values that are only in the list of types",
    (read) => ({ toJSON: () => read() ?? Array(1000).fill(undefined) }),
  ],
])("stops at the limit in a result of %s", (_, createRow) => {
  let reads = 0;
  const rows = Array(10_000).fill(createRow(() => void reads++));
  expect(encodeResult(rows, 50_000).refusal).toBeDefined();
  expect(reads).toBeLessThan(100);
});

it.each([LEGACY_CODECS, FULL_CODECS])(
  "refuses too many bytes by their number, without reading them",
  (notation) => {
    const bytes = new Uint8Array(200_000_000);
    expect(encodeResult({ bytes }, 1_000_000, notation).refusal).toContain("exceeds 1000000");
  },
);
