import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { systemClock } from "../clock.ts";
import { randomToken } from "../random-token.ts";
import { isChannel, latchChannel, latchNameOf, wakeUpChannel } from "./notification-channels.ts";

const name = fc
  .string({ unit: "binary", minLength: 1, maxLength: 512 })
  .filter(({ length }) => length <= 512);

describe("notification channel names", () => {
  it("latchChannel reversibly encodes any latch name as letters, digits, hyphens, and underscores", async () => {
    await fc.assert(
      fc.property(fc.oneof(name, fc.constantFrom("\ud800", "_", "_0041", "a:b", "latch:a")), (one) => {
        const channel = latchChannel(one);
        expect(channel).toMatch(/^latch:[\w-]+$/);
        expect(latchNameOf(channel)).toBe(one);
        expect(isChannel(channel)).toBe(true);
      }),
    );
  });

  it("a waiter's wake-up channel is valid but isn't mistaken for a latch channel", () => {
    const channel = wakeUpChannel(randomToken(systemClock));
    expect(isChannel(channel)).toBe(true);
    expect(latchNameOf(channel)).toBeUndefined();
  });

  it("isChannel rejects malformed names, wildcards, other prefixes, and non-strings", () => {
    const short = `wake:${"a".repeat(21)}`;
    for (const other of [
      "",
      "latch:",
      "latch:_0061",
      "latch:_00E9",
      "latch:a b",
      "latch:a:b",
      "latch:*",
      `latch:${"a".repeat(513)}`,
      short,
      `${short}aa`,
      `${short}*`,
      `${short}\n`,
      `ns:${short}a`,
      "other:a",
      undefined,
      null,
      7,
      ["latch:a"],
    ])
      expect(isChannel(other), String(other)).toBe(false);
  });
});
