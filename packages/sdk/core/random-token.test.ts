import { describe, expect, it, vi } from "vitest";
import { systemClock } from "./clock.ts";
import { randomToken } from "./random-token.ts";

const bytes = (fill: (i: number) => number) => ({
  ...systemClock,
  randomBytes: (length: number) => Uint8Array.from({ length }, (_, i) => fill(i)),
});

describe("randomToken", () => {
  it("returns 22 base64url characters, using 6 bits of each random byte (132 bits)", () => {
    expect(randomToken(systemClock)).toMatch(/^[\w-]{22}$/);
    const seen = new Set(Array.from({ length: 64 }, (_, byte) => randomToken(bytes(() => byte))[0]));
    expect(seen.size).toBe(64);
    // The remaining 2 bits of each byte are ignored, so all characters are equally likely.
    for (let byte = 0; byte < 64; byte++)
      expect(randomToken(bytes(() => byte + 192))).toBe(randomToken(bytes(() => byte)));
  });

  it("derives each character from exactly one random byte", () => {
    const one = randomToken(bytes((i) => i));
    for (let i = 0; i < 22; i++) {
      const other = randomToken(bytes((j) => (j === i ? 63 : j)));
      expect([...other].filter((character, j) => character !== one[j]).length).toBe(1);
    }
  });

  it("its source, systemClock.randomBytes, returns each crypto.getRandomValues byte only once", () => {
    const random = vi.spyOn(crypto, "getRandomValues");
    // Drain the buffered random bytes.
    systemClock.randomBytes(1024);
    const bytes = [1000, 24].flatMap((length) => [...systemClock.randomBytes(length)]);
    expect(bytes).toEqual(Array.from(random.mock.lastCall?.[0] as Uint8Array));
    random.mockRestore();
  });
});
