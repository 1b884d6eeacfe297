import * as fc from "fast-check";

/** Any UTF-16 code unit, biased toward surrogates and characters that are special in keys. */
const codeUnit = fc.oneof(
  fc.integer({ min: 0, max: 0xffff }),
  fc.integer({ min: 0xd800, max: 0xdfff }),
  fc.integer({ min: 0, max: 0xa0 }),
  fc.constantFrom(...[..."%{}:*?[]\\\"' /0d8af"].map((character) => character.charCodeAt(0))),
);

/** Strings that include paired and unpaired surrogates. Lengths are in UTF-16 code units. */
export function strings(minLength: number, maxLength: number): fc.Arbitrary<string> {
  const stringOf = (part: fc.Arbitrary<string>) =>
    fc.array(part, { minLength, maxLength, size: "max" }).map((parts) => parts.join("").slice(0, maxLength));
  return fc.oneof(
    stringOf(codeUnit.map((code) => String.fromCharCode(code))),
    stringOf(fc.constantFrom("\u{1f512}", "é", "e\u0301", "a")),
    stringOf(fc.constantFrom(..."ab:{}%0\0")),
  );
}

/** Lock names: any 1 to 512 UTF-16 code units. */
export const names: fc.Arbitrary<string> = strings(1, 512);

/** Namespaces: 1 to 64 allowed characters, biased toward easily confused ones. */
export const namespaces = fc.oneof(
  fc.constant("holdfast"),
  fc.stringMatching(/^[ab:.-]{1,6}$/),
  fc.stringMatching(/^[A-Za-z0-9_.:-]{1,64}$/),
);

/** A placeholder secret that must never appear in an error. */
export const SECRET = "sEcret-of-the-caller";

/** Anything that an untyped caller can pass. */
export const anything: fc.Arbitrary<unknown> = fc.oneof(
  fc.anything({
    withBigInt: true,
    withBoxedValues: true,
    withDate: true,
    withMap: true,
    withNullPrototype: true,
    withObjectString: true,
    withSet: true,
    withSparseArray: true,
    withTypedArray: true,
  }),
  fc.constantFrom<unknown[]>(
    undefined,
    null,
    Symbol(SECRET),
    SECRET,
    [SECRET],
    { [Symbol(SECRET)]: SECRET },
    () => SECRET,
  ),
);

/** Numbers around the limits, and values that only look like numbers. */
export function nearLimits(...limits: number[]): fc.Arbitrary<unknown> {
  return fc.oneof(
    ...limits.map((limit) => fc.integer({ min: limit - 2, max: limit + 2 })),
    fc.integer({ min: Math.min(...limits), max: Math.max(...limits) }),
    fc.double(),
    fc.constantFrom<unknown[]>(
      0,
      -0,
      -1,
      0.5,
      Number.NaN,
      Number.POSITIVE_INFINITY,
      2 ** 53,
      1e300,
      "1000",
      1000n,
      true,
    ),
    anything,
  );
}
