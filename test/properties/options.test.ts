import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { OPTIONS } from "../../packages/sdk/core/lease/options.ts";
import * as limits from "./limits.ts";
import {
  type CallResult,
  callResult,
  expected,
  holds,
  type Options,
  refusing,
  type Verb,
  verbs,
} from "./methods.ts";

function fitsAsDefaults(defaults: unknown): boolean {
  return (
    defaults === undefined ||
    (limits.fits(limits.defaults, defaults) && holds(defaults as Options, {}) === true)
  );
}

describe("P12 option validation", () => {
  it("the test's table of limits covers every acquire option", () => {
    expect(Object.keys(limits.acquire).sort()).toEqual(Object.keys(OPTIONS).sort());
  });

  it.each(Object.entries(verbs))(
    "%s accepts the documented options and rejects others with invalid-argument before sending a request",
    async (_, verb) => {
      const client = refusing();
      const fates = new Map<CallResult, number>();
      await fc.assert(
        fc.asyncProperty(limits.optionsOf(verb.takes), async (options) => {
          const fate = await callResult(client, () => verb.call(client, options));
          expect(fate).toBe(expected(verb, options, {}));
          fates.set(fate, (fates.get(fate) ?? 0) + 1);
        }),
        { numRuns: 250 },
      );
      // The property must see both valid and invalid options.
      for (const fate of ["sent", "refused"] as const) expect(fates.get(fate) ?? 0, fate).toBeGreaterThan(20);
    },
  );

  it.each(["acquire", "campaign"])(
    "%s validates its options after applying the client's defaults",
    async (verb) => {
      const { call, takes, ...rest } = verbs[verb] as Verb;
      await fc.assert(
        fc.asyncProperty(
          limits.optionsOf(limits.defaults).filter((defaults) => fitsAsDefaults(defaults)),
          limits.optionsOf(takes),
          async (defaults, options) => {
            const client = refusing(defaults as object);
            const fate = await callResult(client, () => call(client, options));
            expect(fate).toBe(expected({ call, takes, ...rest }, options, (defaults ?? {}) as object));
          },
        ),
        { numRuns: 250 },
      );
    },
  );
});
