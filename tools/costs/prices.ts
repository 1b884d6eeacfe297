// What providers charge beyond their free allowances, in US dollars, as of December 2026.

/** https://upstash.com/pricing/redis, pay as you go. */
const PER_COMMAND = 0.2 / 100_000;
/** What the free tier has in a month. */
export const FREE_COMMANDS = 500_000;

/** https://developers.cloudflare.com/durable-objects/platform/pricing */
const PER_OBJECT_REQUEST = 0.15 / 1_000_000;
const PER_WRITTEN_ROW = 1 / 1_000_000;

export function upstashPrice(billedCommands: number): number {
  return billedCommands * PER_COMMAND;
}

/** Without the object's active time, its stored bytes and the rows that it reads. A deleted row counts as written. */
export function objectPrice(requests: number, writtenRows: number): number {
  return requests * PER_OBJECT_REQUEST + writtenRows * PER_WRITTEN_ROW;
}
