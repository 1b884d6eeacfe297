import { markdownTable } from "../support/markdown.ts";
import { CONCURRENCY } from "./latency-comparison.ts";
import type { LoadReport } from "./load.ts";
import { formatMegabytes, type MemoryTrend, WARM_UP_MINUTES } from "./memory-trends.ts";
import { type Sample, total } from "./metrics-snapshot.ts";
import { MAX_TTL_MS } from "./pass-fail-checks.ts";

/** Formats the report as Markdown for the terminal. */
export function formatReport(report: LoadReport): string {
  return [
    formatClients(report),
    formatResult(report),
    ...(report.rates.length > 0 ? [formatRates(report)] : []),
    formatTraffic(report),
    formatTrends(report),
    formatIdleState(report),
  ].join("\n\n");
}

/** Formats a progress line for the terminal. */
export function formatSample(sample: Sample): string {
  const { minutes, processes, engine, violations } = sample;
  const memory = Object.entries(processes).map(
    ([name, { heapUsed, rss }]) =>
      `${name} ${heapUsed ? `${formatMegabytes(heapUsed)}/` : ""}${formatMegabytes(rss)}`,
  );
  return `${minutes.toFixed(1)} min: ${total(sample.cycles)} cycles, ${violations} violations, ${engine.keys} keys, MB ${memory.join(", ")}`;
}

/** Growth over the limit passes if the memory is given back, so the result says when that happened. */
function formatResult({ problems, trends }: LoadReport): string {
  if (problems.length > 0) return `**Failed.**\n\n${problems.map((problem) => `- ${problem}`).join("\n")}`;
  const overLimit = trends
    .filter(({ counts, verdict }) => counts && verdict === "given back")
    .map(
      ({ process, metric, slope, limit }) =>
        `The \`${process}\` process's ${metric} grew by ${formatMegabytes(slope)} MB per hour, over its limit of ${formatMegabytes(limit)}, but the memory was given back by the end of the run.`,
    );
  return ["**Passed.**", ...overLimit].join(" ");
}

function formatClients({ options, conditions }: LoadReport): string {
  const { minutes, clients, sdk, rate, faults, redisServer } = options;
  const duration =
    minutes < 5 ? `${formatNumber(Math.round(minutes * 60))} s` : `${formatNumber(minutes)} minutes`;
  const sdkClientCount = Math.round(clients * sdk);
  const sdkSuffix = sdkClientCount === 0 ? "" : ` (${sdkClientCount} with the SDK)`;
  return `${clients} clients${sdkSuffix} started ${formatNumber(rate)} cycles a second for ${duration}. Faults hit ${formatNumber(100 * faults)} % of the requests to the database (${redisServer ? "redis-server" : "the embedded Valkey"}). ${conditions}.`;
}

function formatRates({ rates }: LoadReport): string {
  const [baseline] = rates;
  const table = markdownTable(
    ["", "requests/s", "p50", "p99", "requests/s vs. bare", "p50 vs. bare"],
    rates.map(({ what, perSecond, p50, p99 }) => [
      what,
      formatNumber(Math.round(perSecond)),
      formatMs(p50),
      formatMs(p99),
      (perSecond / (baseline?.perSecond ?? 1)).toFixed(2),
      (p50 / (baseline?.p50 ?? 1)).toFixed(2),
    ]),
  );
  return `Without faults, ${CONCURRENCY} requests at a time:\n\n${table}`;
}

function formatTraffic({ requests, answers, database, atRest }: LoadReport): string {
  const table = markdownTable(
    ["HTTP request", "count", "p50", "p99"],
    Object.entries(requests).map(([request, { count, p50, p99 }]) => [
      request,
      formatNumber(count),
      formatMs(p50),
      formatMs(p99),
    ]),
  );
  return [
    `Under load and faults: ${formatNumber(total(atRest.cycles))} cycles, ${formatNumber(atRest.holds)} holds compared, ${formatNumber(database.requests)} requests to the database, ${formatNumber(database.hit)} of them hit by a fault or an outage.`,
    table,
    `HTTP responses: ${counts(answers)}. Failed cycles: ${counts(atRest.errors)}.`,
  ].join("\n\n");
}

function formatTrends({ trends, samples }: LoadReport): string {
  if (trends.length === 0) return `Memory trends need a run of at least ${2 * WARM_UP_MINUTES} minutes.`;
  const halfwayMinutes = (samples.at(-1)?.minutes ?? 0) / 2;
  const verdict = ({ counts, verdict }: MemoryTrend) => (counts ? verdict : `(${verdict})`);
  const table = markdownTable(
    ["process", "figure", "mean MB", "MB per hour", "±", "limit", "verdict"],
    trends.map((trend) => [
      trend.process,
      trend.metric,
      ...[trend.mean, trend.slope, trend.margin, trend.limit].map(formatMegabytes),
      verdict(trend),
    ]),
  );
  return `From minute ${halfwayMinutes.toFixed(0)} on:\n\n${table}`;
}

function formatIdleState({ rest, options }: LoadReport): string {
  const { active, unfinished, streams, idleAfterMs, ttls, keysLeft, emptyAfterMs } = rest;
  const idle =
    Object.keys(active).length + unfinished.length + streams === 0
      ? `${formatSeconds(idleAfterMs)} s after the last cycle no timer, socket or event stream was left.`
      : "Not all clients became idle.";
  if (options.history) return idle;
  const keys = `The longest TTL of ${formatNumber(ttls.keys)} keys was ${formatSeconds(ttls.longestMs)} s (allowed: ${MAX_TTL_MS / 1000} s)`;
  return keysLeft === undefined || emptyAfterMs === undefined
    ? `${idle} ${keys}.`
    : `${idle} ${keys}; ${formatSeconds(emptyAfterMs)} s after the last cycle ${formatNumber(keysLeft)} keys were left.`;
}

/** Formats counts as in "9,839 × 200, 506 × 409 (held)". */
function counts(counts: Readonly<Record<string, number>>): string {
  const entries = Object.entries(counts).sort(([, a], [, b]) => b - a);
  return (
    entries
      .map(([key, count]) => `${formatNumber(count)} × ${key.replace(/^(\d{3}) (.+)/, "$1 ($2)")}`)
      .join(", ") || "none"
  );
}

const formatNumber = (value: number) => value.toLocaleString("en");
const formatSeconds = (ms: number) => (ms / 1000).toFixed(0);
const formatMs = (value: number) => `${value < 10 ? value.toFixed(1) : formatNumber(Math.round(value))} ms`;
