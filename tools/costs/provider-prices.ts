// Provider prices beyond the free tier, in US dollars, as of December 2026.

/** https://upstash.com/pricing/redis, pay as you go. */
const PRICE_PER_COMMAND = 0.2 / 100_000;
/** The free tier's monthly allowance. */
export const FREE_COMMANDS = 500_000;

/** https://developers.cloudflare.com/durable-objects/platform/pricing */
const PRICE_PER_OBJECT_REQUEST = 0.15 / 1_000_000;
const PRICE_PER_WRITTEN_ROW = 1 / 1_000_000;

export function upstashPrice(billedCommands: number): number {
  return billedCommands * PRICE_PER_COMMAND;
}

/** Excludes the object's active time, storage, and row reads. A deleted row counts as a write. */
export function objectPrice(requests: number, writtenRows: number): number {
  return requests * PRICE_PER_OBJECT_REQUEST + writtenRows * PRICE_PER_WRITTEN_ROW;
}

/** Monthly figures are for 30 days. */
export const MONTH_MS = 30 * 86_400_000;
