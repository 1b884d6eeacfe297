/** Fixed, so that results depend only on the commit. */
export const DEFAULT_SEED = 1;

/** An empty value counts as unset, because that's what CI passes for a missing input. */
export function parseSeed(text: string | undefined): number {
  if (!text) return DEFAULT_SEED;
  if (/^-?\d{1,12}$/.test(text)) return Number(text);
  throw new Error(`HOLDFAST_PROPERTY_SEED must be an integer of at most 12 digits, but it's "${text}".`);
}

/** Seeds generated test cases and virtual time. To override it, run `HOLDFAST_PROPERTY_SEED=7 npm test`. */
export const PROPERTY_SEED: number = parseSeed(process.env.HOLDFAST_PROPERTY_SEED);
