import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../packages/sdk/runs/check.ts";
import { markdownTable } from "../../support/markdown.ts";
import { MONTH_MS } from "../month.ts";
import { FREE_COMMANDS, upstashPrice } from "../prices.ts";
import * as calls from "./calls.ts";
import { difference, scaled, type Usage } from "./meter.ts";
import { measureEditor, measureJob, measureLeader, measureServers, SHORT_WORK_MS } from "./running.ts";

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
    oneServer: await measureServers(1, SHORT_WORK_MS),
    threeServers: await measureServers(3, SHORT_WORK_MS),
    longWork: await measureServers(1, 2 * MINUTE_MS),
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
      callRow("A duplicate after that run", eachMinute.duplicate),
      callRow(
        "A duplicate during that run",
        scaled(difference(prices.threeServers, prices.oneServer), 1 / 2),
      ),
      monthRow("`isFirst` each minute", first.fresh, MINUTE_MS),
      monthRow("a job each minute", eachMinute.run, MINUTE_MS),
      monthRow("a job every five minutes", prices.eachFiveMinutes.run, 5 * MINUTE_MS),
      monthRow("that job on three servers", prices.threeServers, 5 * MINUTE_MS),
      monthRow("that job with two-minute runs", prices.longWork, 5 * MINUTE_MS),
      monthRow("a job each hour", prices.eachHour.run, HOUR_MS),
      monthRow("a leader", prices.leader, HOUR_MS),
      monthRow("an editor that is never closed", prices.editor, HOUR_MS),
    ],
  );
}

function callRow(what: string, usage: Usage): string[] {
  const [requests, commands] = [Math.round(usage.requests), Math.round(usage.commands)];
  const covered = `${(Math.floor(FREE_COMMANDS / commands / 1000) * 1000).toLocaleString("en")} calls`;
  const price = `$${upstashPrice(commands * 1_000_000).toFixed(0)} a million`;
  return [what, String(requests), String(commands), covered, price];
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
export function freeEveryMinutes(occurrence: Usage): number {
  return Math.ceil((occurrence.commands * MONTH_MS) / MINUTE_MS / FREE_COMMANDS);
}

export const rounded = (count: number) => count.toLocaleString("en", { maximumSignificantDigits: 2 });
