import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import type { Storage } from "../../../packages/sdk/stores/durable-object/cloudflare-types.ts";
import { WorkingRecord } from "../../../packages/sdk/stores/durable-object/storage/working-record.ts";
import {
  decodeTaggedJson,
  encodeTaggedJson,
} from "../../../packages/sdk/stores/durable-object/type-preserving-json.ts";

/** The simplest definition of the format, which is too slow for long queues. */
function referenceReplacer(this: unknown, _key: string, value: unknown): unknown {
  if (value instanceof Map) return { $: "Map", entries: [...value] };
  if (value === Number.POSITIVE_INFINITY) return { $: "Infinity" };
  if (value === undefined && Array.isArray(this)) return { $: "undefined" };
  const resemblesTag = typeof value === "object" && value !== null && Object.hasOwn(value, "$");
  return resemblesTag ? { $: "Object", entries: Object.entries(value) } : value;
}

it("tagged JSON matches the reference encoding, before and after a round trip", async () => {
  const anyValue = fc.anything({
    key: fc.constantFrom("a", "1", "$", "entries", "__proto__", "toJSON"),
    values: [fc.constantFrom(1, "Map", null, undefined, Number.POSITIVE_INFINITY, new Date(0))],
    withMap: true,
  });
  const property = fc.property(fc.array(anyValue), (value) => {
    const text = encodeTaggedJson(value);
    expect(text).toBe(JSON.stringify(value, referenceReplacer));
    expect(JSON.stringify(decodeTaggedJson(text), referenceReplacer)).toBe(text);
  });
  await fc.assert(property, { numRuns: 500 });
});

it("a changed record is parsed once and serialized once, without a callback for each field", () => {
  const row = { version: 1, text: encodeTaggedJson({ fence: 0, entries: [] }) };
  const storage = { sql: { exec: () => ({ toArray: () => [row] }) } } as unknown as Storage;
  using parse = vi.spyOn(JSON, "parse");
  using stringify = vi.spyOn(JSON, "stringify");
  const record = new WorkingRecord(storage, 0, 0, "a record");
  record.set("names", "a", { keptUntil: 1 });
  expect(record.save()).toBe(true);
  expect(parse.mock.calls).toEqual([[row.text]]);
  expect(stringify.mock.calls).toEqual([[expect.anything()]]);
});
