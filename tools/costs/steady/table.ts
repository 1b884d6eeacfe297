import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../packages/sdk/runs/check.ts";
import { markdownTable } from "../../support/markdown.ts";
import { MONTH_MS } from "../month.ts";
import { FREE_COMMANDS, upstashPrice } from "../prices.ts";
import * as calls from "./calls.ts";
import { scaled, type Usage } from "./meter.ts";
import { measureEditor, measureJob, measureLeader } from "./running.ts";

export type Prices = Awaited<ReturnType<typeof measurePrices>>;

export async function measurePrices() {
  return {
    first: await calls.measureCall(calls.first),
    lock: await calls.measureCall(calls.lock),
    renewal: await calls.measureRenewal(),
    update: await calls.measureCall(calls.update),
    transaction: await calls.measureCall(calls.transaction),
    once: await calls.measureCall(calls.once),
    request: await calls.measureCall(calls.request),
    eachMinute: await measureJob("* * * * *", MINUTE_MS),
    eachFiveMinutes: await measureJob("*/5 * * * *", 5 * MINUTE_MS),
    eachHour: await measureJob("0 * * * *", HOUR_MS),
    leader: await measureLeader(),
    editor: await measureEditor(true),
  };
}

/** The table of docs/concepts/costs.md. */
export function priceTable(prices: Prices): string {
  const { first, once, request, eachMinute } = prices;
  return markdownTable(
    ["", "requests", "billed commands", "the free tier covers", "price"],
    [
      callRow("`isFirst`", first.fresh),
      callRow("`isFirst`, a duplicate", first.repeated),
      callRow("A free lock, taken and released", prices.lock.fresh),
      callRow("A renewal", prices.renewal),
      callRow("`update`", prices.update.fresh),
      callRow("A transaction with one read and one write", prices.transaction.fresh),
      callRow("`once`", once.fresh),
      callRow("`once`, a duplicate", once.repeated),
      callRow("`idempotent`", request.fresh),
      callRow("`idempotent`, a duplicate", request.repeated),
      callRow("A run of a job", eachMinute.run),
      callRow("A run of a job, a duplicate", eachMinute.duplicate),
      monthRow("`isFirst` each minute", first.fresh, MINUTE_MS),
      monthRow("a job each minute", eachMinute.run, MINUTE_MS),
      monthRow("a job every five minutes", prices.eachFiveMinutes.run, 5 * MINUTE_MS),
      monthRow("a job each hour", prices.eachHour.run, HOUR_MS),
      monthRow("a leader", prices.leader, HOUR_MS),
      monthRow("an editor that is never closed", prices.editor, HOUR_MS),
    ],
  );
}

function callRow(what: string, { requests, commands }: Usage): string[] {
  const covered = `${(Math.floor(FREE_COMMANDS / commands / 1000) * 1000).toLocaleString("en")} calls`;
  const price = `$${upstashPrice(commands * 1_000_000).toFixed(0)} a million`;
  return [what, withOneDecimal(requests), withOneDecimal(commands), covered, price];
}

/** `usage` repeats every `everyMs`. */
function monthRow(what: string, usage: Usage, everyMs: number): string[] {
  const { requests, commands } = scaled(usage, MONTH_MS / everyMs);
  const days = Math.floor(((FREE_COMMANDS / commands) * MONTH_MS) / DAY_MS);
  const covered = commands <= FREE_COMMANDS ? "the month" : `**${days} days**`;
  const price = `$${upstashPrice(Number(commands.toPrecision(2))).toFixed(2)} a month`;
  return [`A month of ${what}`, rounded(requests), rounded(commands), covered, price];
}

/** The fewest whole minutes between two runs with which a job stays within the free tier. */
export function freeEveryMinutes({ eachMinute }: Prices): number {
  return Math.ceil((eachMinute.run.commands * MONTH_MS) / MINUTE_MS / FREE_COMMANDS);
}

const withOneDecimal = (count: number) => count.toLocaleString("en", { maximumFractionDigits: 1 });
export const rounded = (count: number) => count.toLocaleString("en", { maximumSignificantDigits: 2 });
