import {
  formatHistory,
  type HistoryEvent,
  type Violation,
} from "../../packages/dev/testing/history/index.ts";
import type { RunResult } from "./run-seed.ts";
import { isSafetyViolation, mostSevereViolations } from "./violation-severity.ts";
import type { RunOutcome } from "./worker-thread-pool.ts";

export interface Totals {
  runs: number;
  failed: number;
  cycles: number;
  simulatedMs: number;
  faults: Map<string, number>;
  /** Counts of quorum node responses or job results. */
  answers: Map<string, number>;
}

export function newTotals(): Totals {
  return { runs: 0, failed: 0, cycles: 0, simulatedMs: 0, faults: new Map(), answers: new Map() };
}

export function addOutcome(totals: Totals, outcome: RunOutcome): void {
  const { cycles, simulatedMs, injected, violations, answers = {} } = outcome;
  totals.runs++;
  totals.cycles += cycles;
  totals.simulatedMs += simulatedMs;
  if (violations.some(isSafetyViolation)) totals.failed++;
  for (const { kind } of injected) increment(totals.faults, kind, 1);
  for (const [result, times] of Object.entries(answers)) increment(totals.answers, result, times);
}

export function formatSummary(totals: Totals, elapsedMs: number): string {
  const { runs, failed, cycles, simulatedMs, faults, answers } = totals;
  const injected = [...faults.values()].reduce((sum, number) => sum + number, 0);
  // Report CPU time across all threads, because elapsed time depends on machine load.
  const { user, system } = process.cpuUsage();
  const cpuMs = (user + system) / 1000;
  const cpuSummary = `${Math.round(cpuMs / 1000)} s of CPU time, ${(cpuMs / Math.max(cycles, 1)).toFixed(2)} ms for each`;
  return [
    `${formatNumber(runs)} runs, ${formatNumber(Math.round(simulatedMs / 3_600_000))} simulated hours, ${formatNumber(cycles)} lock cycles in ${Math.round(elapsedMs / 1000)} s (${cpuSummary})`,
    `${formatNumber(injected)} faults injected: ${formatCounts(faults)}`,
    ...(answers.size > 0 ? [`answers: ${formatCounts(answers)}`] : []),
    `${runs - failed} passed, ${failed} failed`,
  ].join("\n");
}

function increment(counts: Map<string, number>, name: string, times: number): void {
  counts.set(name, (counts.get(name) ?? 0) + times);
}

function formatNumber(value: number): string {
  return value.toLocaleString("en");
}

function formatCounts(counts: ReadonlyMap<string, number>): string {
  const sorted = [...counts].sort(([, a], [, b]) => b - a);
  return sorted.map(([name, number]) => `${name} ${formatNumber(number)}`).join(", ");
}

/** A one-line summary of a run with only timing violations. */
export function formatTimingViolation({ seed, violations }: RunOutcome): string {
  const [first] = violations;
  const moreSuffix = violations.length > 1 ? ` (and ${violations.length - 1} more)` : "";
  return `timing, seed ${seed}: ${first?.promise}: ${first?.text}${moreSuffix}`;
}

/** How much history to show after a violation. */
const HISTORY_AFTER_MS = 1000;
const MAX_SHOWN = 5;
const MAX_FAULTS = 30;

/** Formats a failed run: the violation, the faults that trigger it, and the surrounding events. */
export function formatFailure(result: RunResult, rerunCommand: string): string {
  const { seed, primitive, scene, injected, history } = result;
  const violations = mostSevereViolations(result.violations);
  const [first] = violations;
  const priorFaults = injected.filter(({ atMs }) => !first || atMs <= first.at);
  const lines = [`seed ${seed} (${primitive}${scene ? `, ${scene}` : ""}): ${violations.length} violations`];
  for (const { promise, at, text } of violations.slice(0, MAX_SHOWN))
    lines.push(`  ${promise} at ${at.toFixed(1)} ms: ${text}`);
  const shownFaults = priorFaults.slice(-MAX_FAULTS);
  const truncationPrefix =
    shownFaults.length < priorFaults.length ? `the last ${shownFaults.length} of ` : "";
  lines.push(
    `${truncationPrefix}${priorFaults.length} faults are needed${shownFaults.length > 0 ? ":" : ""}`,
    ...shownFaults.map(({ id, atMs }) => `  ${atMs.toFixed(1)} ms ${id}`),
  );
  if (first && history.length > 0) lines.push("timeline:", formatTimeline(history, first));
  lines.push(`again: ${rerunCommand}`);
  return lines.join("\n");
}

/** Formats the events of the operations in a violation, including faults on their clients and the server. */
function formatTimeline(
  history: readonly HistoryEvent[],
  { at, ops }: Pick<Violation, "at" | "ops">,
): string {
  const invocations = history.filter((event) => event.type === "invoked" && ops.includes(event.op));
  const clients = new Set(invocations.map((event) => (event.type === "invoked" ? event.client : "")));
  const relevantEvents = history.filter(
    (event) => event.type !== "fault" || event.client === undefined || clients.has(event.client),
  );
  const from = invocations[0]?.at ?? at - HISTORY_AFTER_MS;
  return formatHistory(relevantEvents, { ...(ops.length > 0 && { ops }), from, to: at + HISTORY_AFTER_MS });
}
