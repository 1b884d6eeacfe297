import { expect, it } from "vitest";
import { DEFAULT_SEED, parseSeed } from "./property-seed.ts";

it.each([undefined, ""])("uses the default seed if HOLDFAST_PROPERTY_SEED is %j", (text) => {
  expect(parseSeed(text)).toBe(DEFAULT_SEED);
});

it.each([0, 7, -7, 999_999_999_999])("accepts the seed %i", (seed) => {
  expect(parseSeed(String(seed))).toBe(seed);
});

it.each(["seven", "7.5", " ", "1000000000000"])(
  "throws an error that names the variable if it's %j",
  (text) => {
    expect(() => parseSeed(text)).toThrow("HOLDFAST_PROPERTY_SEED must be an integer");
  },
);
