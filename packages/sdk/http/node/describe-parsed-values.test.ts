import { expect, it } from "vitest";
import { bodyToText } from "./describe-parsed-values.ts";

// A BigInt needs a replacer, which makes `JSON.stringify` recursive in every Node version.
const nested = (depth: number) => Array.from({ length: depth }).reduce<unknown>((inner) => [inner], 1n);

it("rejects a parsed body as too large if it's nested too deeply to compare", () => {
  expect(bodyToText(nested(2), false).whole).toBe('[["1n"]]');
  expect(() => bodyToText(nested(50_000), false)).toThrow(
    expect.objectContaining({ code: "body-too-large" }),
  );
});
