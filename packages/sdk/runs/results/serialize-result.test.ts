import { expect, it } from "vitest";
import { encodeResult } from "./serialize-result.ts";
import { ALL_CODECS, BASIC_CODECS } from "./value-codecs.ts";

it("encodeResult stops serializing as soon as the result exceeds the size limit", () => {
  let reads = 0;
  const rows = Array.from({ length: 10_000 }, () => ({ toJSON: () => ++reads }));
  expect(encodeResult(rows, 100)).toMatchObject({ json: null, dropReason: expect.stringContaining("100") });
  expect(reads).toBeLessThan(200);
});

it("encodeResult accepts a result that is exactly at the size limit", () => {
  const result = { bytes: Uint8Array.of(1, 2, 3), none: undefined, list: [0, [0], new Set([0])] };
  const { json } = encodeResult(result, 1000);
  expect(encodeResult(result, json?.length ?? 0).json).toBe('{"bytes":[1,2,3],"list":[0,[0],[0]]}');
});

it.each<[string, (read: () => void) => unknown]>([
  ["long strings", (read) => ({ toJSON: () => read() ?? "x".repeat(1000) })],
  ["long property names", (read) => ({ toJSON: () => read() ?? { ["x".repeat(1000)]: 1 } })],
  ["empty objects", (read) => ({ toJSON: () => read() ?? Array(500).fill({}) })],
  ["undefined values", (read) => ({ toJSON: () => read() ?? Array(1000).fill(undefined) })],
])("encodeResult stops early at the size limit if the result consists of %s", (_, createRow) => {
  let reads = 0;
  const rows = Array(10_000).fill(createRow(() => void reads++));
  expect(encodeResult(rows, 50_000).dropReason).toBeDefined();
  expect(reads).toBeLessThan(100);
});

it.each([BASIC_CODECS, ALL_CODECS])(
  "encodeResult reports that a 200 MB byte array exceeds the size limit",
  (notation) => {
    const bytes = new Uint8Array(200_000_000);
    expect(encodeResult({ bytes }, 1_000_000, notation).dropReason).toContain("exceeds 1000000");
  },
);
