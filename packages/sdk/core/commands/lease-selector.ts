// A force release selects leases with a string: an attempt's hash, a fencing token, or "<=" and a token. None of these
// matches another attempt's later lease, so a request that arrives late is harmless.

/** Selects every lease whose fencing token is at most `maxFence`. */
export const upToFence = (maxFence: number): string => `<=${maxFence}`;

/** Returns `undefined` if the selector names a single lease. */
export const selectedMaxFence = (selector: string): number | undefined =>
  selector.startsWith("<=") ? Number(selector.slice(2)) : undefined;
