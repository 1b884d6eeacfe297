import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { markdownTable } from "../../support/markdown.ts";
import { FREE_COMMANDS, MONTH_MS, upstashPrice } from "../provider-prices.ts";
import * as calls from "./measure-api-calls.ts";
import {
  measureEditor,
  measureJob,
  measureLeader,
  measureServers,
  SHORT_WORK_MS,
} from "./measure-long-workloads.ts";
import { scaleUsage, subtractUsage, type Usage } from "./usage-meter.ts";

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
    step: await calls.measureSteps(),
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

/** Builds the table for docs/concepts/costs.md. */
export function priceTable(prices: Prices): string {
  const { first, once, request, eachMinute } = prices;
  return markdownTable(
    ["", "Requests", "Billed commands", "Free tier covers", "Price"],
    [
      callRow("`isFirst`", first.fresh),
      callRow("`isFirst`, a duplicate", first.repeated),
      callRow("Uncontended acquire and release", prices.lock.fresh),
      callRow("Lease renewal", prices.renewal),
      callRow("`update`", prices.update.fresh),
      callRow("Transaction (one read, one write)", prices.transaction.fresh),
      callRow("`once`", once.fresh),
      callRow("`once`, a duplicate", once.repeated),
      callRow("`idempotent`", request.fresh),
      callRow("`idempotent`, a duplicate", request.repeated),
      callRow("Cron job run", eachMinute.run),
      callRow("Duplicate after the run", eachMinute.duplicate),
      callRow(
        "Duplicate during the run",
        scaleUsage(subtractUsage(prices.threeServers, prices.oneServer), 1 / 2),
      ),
      callRow("`step`", prices.step.fresh),
      callRow("An occurrence's first step", prices.step.first),
      callRow("200 finished steps, in a retry", prices.step.repeated),
      monthRow("`isFirst` every minute", first.fresh, MINUTE_MS),
      monthRow("Job every minute", eachMinute.run, MINUTE_MS),
      monthRow("Job every five minutes", prices.eachFiveMinutes.run, 5 * MINUTE_MS),
      monthRow("Same job on three servers", prices.threeServers, 5 * MINUTE_MS),
      monthRow("Same job, running for two minutes", prices.longWork, 5 * MINUTE_MS),
      monthRow("Hourly job", prices.eachHour.run, HOUR_MS),
      monthRow("Leader election", prices.leader, HOUR_MS),
      monthRow("Editor tab left open", prices.editor, HOUR_MS),
    ],
  );
}

function callRow(label: string, usage: Usage): string[] {
  const [requests, commands] = [Math.round(usage.requests), Math.round(usage.commands)];
  const freeTierCoverage = `${(Math.floor(FREE_COMMANDS / commands / 1000) * 1000).toLocaleString("en")} calls`;
  const price = `$${upstashPrice(commands * 1_000_000).toFixed(0)} per million`;
  return [label, String(requests), String(commands), freeTierCoverage, price];
}

/** `usage` repeats every `everyMs`. */
function monthRow(label: string, usage: Usage, everyMs: number): string[] {
  const { requests, commands } = scaleUsage(usage, MONTH_MS / everyMs);
  const days = Math.floor(((FREE_COMMANDS / commands) * MONTH_MS) / DAY_MS);
  const freeTierCoverage = commands <= FREE_COMMANDS ? "full month" : `**${days} days**`;
  const price = `$${upstashPrice(Number(commands.toPrecision(2))).toFixed(2)} per month`;
  return [label, formatRounded(requests), formatRounded(commands), freeTierCoverage, price];
}

/** The shortest interval, in whole minutes, that keeps a job within the free tier. */
export function minFreeIntervalMinutes(occurrence: Usage): number {
  return Math.ceil((occurrence.commands * MONTH_MS) / MINUTE_MS / FREE_COMMANDS);
}

export const formatRounded = (count: number) => count.toLocaleString("en", { maximumSignificantDigits: 2 });
