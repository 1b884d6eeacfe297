import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { OPTIONS } from "../../packages/sdk/core/lease/parse-options.ts";
import * as limits from "./option-limits.ts";
import {
  type CallResult,
  callResult,
  expectedResult,
  isMaxHoldValid,
  METHODS,
  type MethodSpec,
  type Options,
  unauthorizedClient,
} from "./valid-options-per-method.ts";

function fitsAsDefaults(defaults: unknown): boolean {
  return (
    defaults === undefined ||
    (limits.satisfiesLimits(limits.defaults, defaults) && isMaxHoldValid(defaults as Options, {}) === true)
  );
}

describe("P12 option validation", () => {
  it("the test's table of limits covers every acquire option", () => {
    expect(Object.keys(limits.acquire).sort()).toEqual(Object.keys(OPTIONS).sort());
  });

  it.each(Object.entries(METHODS))(
    "%s accepts the documented options and rejects others with invalid-argument before sending a request",
    async (_, verb) => {
      const client = unauthorizedClient();
      const fates = new Map<CallResult, number>();
      await fc.assert(
        fc.property(limits.arbitraryOptions(verb.optionLimits), async (options) => {
          const fate = await callResult(client, () => verb.call(client, options));
          expect(fate).toBe(expectedResult(verb, options, {}));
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
      const { call, optionLimits: takes, ...rest } = METHODS[verb] as MethodSpec;
      await fc.assert(
        fc.property(
          limits.arbitraryOptions(limits.defaults).filter((defaults) => fitsAsDefaults(defaults)),
          limits.arbitraryOptions(takes),
          async (defaults, options) => {
            const client = unauthorizedClient(defaults as object);
            const fate = await callResult(client, () => call(client, options));
            expect(fate).toBe(
              expectedResult({ call, optionLimits: takes, ...rest }, options, (defaults ?? {}) as object),
            );
          },
        ),
        { numRuns: 250 },
      );
    },
  );
});
