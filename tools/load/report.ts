import { markdownTable } from "../support/markdown.ts";
import type { LoadReport } from "./load.ts";
import { type MemoryTrend, megabytes, SETTLED_AFTER_MINUTES } from "./memory-trends.ts";
import { MAX_TTL_MS } from "./problems.ts";
import { type Sample, total } from "./sample.ts";
import { CONCURRENCY } from "./timings.ts";

/** Formats the report as Markdown for the terminal and docs. */
export function reportText(report: LoadReport): string {
  return [
    clientsText(report),
    report.problems.length === 0
      ? "**No problem was found.**"
      : `**Problems:**\n\n${report.problems.map((problem) => `- ${problem}`).join("\n")}`,
    ...(report.rates.length > 0 ? [ratesText(report)] : []),
    traffic(report),
    trendsText(report),
    restText(report),
  ].join("\n\n");
}

/** Formats a progress line for the terminal. */
export function sampleLine(sample: Sample): string {
  const { minutes, processes, engine, violations } = sample;
  const memory = Object.entries(processes).map(
    ([name, { heapUsed, rss }]) => `${name} ${heapUsed ? `${megabytes(heapUsed)}/` : ""}${megabytes(rss)}`,
  );
  return `${minutes.toFixed(1)} min: ${total(sample.cycles)} cycles, ${violations} violations, ${engine.keys} keys, MB ${memory.join(", ")}`;
}

function clientsText({ options, conditions }: LoadReport): string {
  const { minutes, clients, sdk, rate, faults, redisServer } = options;
  const duration = minutes < 5 ? `${figure(Math.round(minutes * 60))} s` : `${figure(minutes)} minutes`;
  const viaSdk = Math.round(clients * sdk);
  const users = viaSdk === 0 ? "" : ` (${viaSdk} with the SDK)`;
  return `${clients} clients${users} started ${figure(rate)} cycles a second for ${duration}. Faults hit ${figure(100 * faults)} % of the requests to the database (${redisServer ? "redis-server" : "the embedded Valkey"}). ${conditions}.`;
}

function ratesText({ rates }: LoadReport): string {
  const [bare] = rates;
  const table = markdownTable(
    ["", "requests/s", "p50", "p99", "requests/s ÷ bare", "p50 ÷ bare"],
    rates.map(({ what, perSecond, p50, p99 }) => [
      what,
      figure(Math.round(perSecond)),
      ms(p50),
      ms(p99),
      (perSecond / (bare?.perSecond ?? 1)).toFixed(2),
      (p50 / (bare?.p50 ?? 1)).toFixed(2),
    ]),
  );
  return `Without faults, ${CONCURRENCY} requests at a time:\n\n${table}`;
}

function traffic({ requests, answers, database, atRest }: LoadReport): string {
  const table = markdownTable(
    ["HTTP request", "count", "p50", "p99"],
    Object.entries(requests).map(([request, { count, p50, p99 }]) => [
      request,
      figure(count),
      ms(p50),
      ms(p99),
    ]),
  );
  return [
    `Under load and faults: ${figure(total(atRest.cycles))} cycles, ${figure(atRest.holds)} holds compared, ${figure(database.requests)} requests to the database, ${figure(database.hit)} of them hit by a fault or an outage.`,
    table,
    `HTTP answers: ${counts(answers)}. Failed cycles: ${counts(atRest.errors)}.`,
  ].join("\n\n");
}

function trendsText({ trends, samples }: LoadReport): string {
  if (trends.length === 0)
    return `Memory trends need a run of at least ${2 * SETTLED_AFTER_MINUTES} minutes.`;
  const half = (samples.at(-1)?.minutes ?? 0) / 2;
  const verdict = ({ counts, verdict }: MemoryTrend) => (counts ? verdict : `(${verdict})`);
  const table = markdownTable(
    ["process", "figure", "mean MB", "MB per hour", "±", "limit", "verdict"],
    trends.map((trend) => [
      trend.process,
      trend.metric,
      ...[trend.mean, trend.slope, trend.margin, trend.limit].map(megabytes),
      verdict(trend),
    ]),
  );
  return `From minute ${half.toFixed(0)} on:\n\n${table}`;
}

function restText({ rest, options }: LoadReport): string {
  const { active, unfinished, streams, idleAfterMs, ttls, keysLeft, emptyAfterMs } = rest;
  const idle =
    Object.keys(active).length + unfinished.length + streams === 0
      ? `${seconds(idleAfterMs)} s after the last cycle no timer, socket or event stream was left.`
      : "Not all clients became idle.";
  if (options.history) return idle;
  const keys = `The longest TTL of ${figure(ttls.keys)} keys was ${seconds(ttls.longestMs)} s (allowed: ${MAX_TTL_MS / 1000} s)`;
  return keysLeft === undefined || emptyAfterMs === undefined
    ? `${idle} ${keys}.`
    : `${idle} ${keys}; ${seconds(emptyAfterMs)} s after the last cycle ${figure(keysLeft)} keys were left.`;
}

function counts(counts: Readonly<Record<string, number>>): string {
  const entries = Object.entries(counts).sort(([, a], [, b]) => b - a);
  return entries.map(([key, count]) => `${key} ${figure(count)}`).join(", ") || "none";
}

const figure = (value: number) => value.toLocaleString("en");
const seconds = (ms: number) => (ms / 1000).toFixed(0);
const ms = (value: number) => `${value < 10 ? value.toFixed(1) : figure(Math.round(value))} ms`;
