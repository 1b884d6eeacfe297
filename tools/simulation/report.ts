import {
  formatHistory,
  type HistoryEvent,
  type Violation,
} from "../../packages/dev/testing/history/index.ts";
import type { Outcome } from "./pool.ts";
import type { RunResult } from "./run-seed.ts";
import { gravestOf, isOfSafety } from "./safety.ts";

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

export function add(totals: Totals, outcome: Outcome): void {
  const { cycles, simulatedMs, injected, violations, answers = {} } = outcome;
  totals.runs++;
  totals.cycles += cycles;
  totals.simulatedMs += simulatedMs;
  if (violations.some(isOfSafety)) totals.failed++;
  for (const { kind } of injected) count(totals.faults, kind, 1);
  for (const [answer, times] of Object.entries(answers)) count(totals.answers, answer, times);
}

export function summary(totals: Totals, tookMs: number): string {
  const { runs, failed, cycles, simulatedMs, faults, answers } = totals;
  const injected = [...faults.values()].reduce((sum, number) => sum + number, 0);
  // Report CPU time across all threads, because elapsed time depends on machine load.
  const { user, system } = process.cpuUsage();
  const cpuMs = (user + system) / 1000;
  const each = `${Math.round(cpuMs / 1000)} s of CPU time, ${(cpuMs / Math.max(cycles, 1)).toFixed(2)} ms for each`;
  return [
    `${words(runs)} runs, ${words(Math.round(simulatedMs / 3_600_000))} simulated hours, ${words(cycles)} lock cycles in ${Math.round(tookMs / 1000)} s (${each})`,
    `${words(injected)} faults injected: ${listed(faults)}`,
    ...(answers.size > 0 ? [`answers: ${listed(answers)}`] : []),
    `${runs - failed} passed, ${failed} failed`,
  ].join("\n");
}

function count(sums: Map<string, number>, name: string, times: number): void {
  sums.set(name, (sums.get(name) ?? 0) + times);
}

function words(value: number): string {
  return value.toLocaleString("en");
}

function listed(sums: ReadonlyMap<string, number>): string {
  const sorted = [...sums].sort(([, a], [, b]) => b - a);
  return sorted.map(([name, number]) => `${name} ${words(number)}`).join(", ");
}

/** A one-line summary of a run with only timing violations. */
export function timingNote({ seed, violations }: Outcome): string {
  const [first] = violations;
  const more = violations.length > 1 ? ` (and ${violations.length - 1} more)` : "";
  return `timing, seed ${seed}: ${first?.promise}: ${first?.text}${more}`;
}

/** How much history to show after a violation. */
const AFTER_MS = 1000;
const MAX_SHOWN = 5;
const MAX_FAULTS = 30;

/** Formats a failed run: the violation, the faults that trigger it, and the surrounding events. */
export function failure(result: RunResult, repeat: string): string {
  const { seed, primitive, scene, injected, history } = result;
  const violations = gravestOf(result.violations);
  const [first] = violations;
  const before = injected.filter(({ atMs }) => !first || atMs <= first.at);
  const lines = [`seed ${seed} (${primitive}${scene ? `, ${scene}` : ""}): ${violations.length} violations`];
  for (const { promise, at, text } of violations.slice(0, MAX_SHOWN))
    lines.push(`  ${promise} at ${at.toFixed(1)} ms: ${text}`);
  const told = before.slice(-MAX_FAULTS);
  const last = told.length < before.length ? `the last ${told.length} of ` : "";
  lines.push(
    `${last}${before.length} faults are needed${told.length > 0 ? ":" : ""}`,
    ...told.map(({ id, atMs }) => `  ${atMs.toFixed(1)} ms ${id}`),
  );
  if (first && history.length > 0) lines.push("timeline:", story(history, first));
  lines.push(`again: ${repeat}`);
  return lines.join("\n");
}

/** Formats the events of the operations in a violation, including faults on their clients and the server. */
function story(history: readonly HistoryEvent[], { at, ops }: Pick<Violation, "at" | "ops">): string {
  const begins = history.filter((event) => event.type === "invoked" && ops.includes(event.op));
  const clients = new Set(begins.map((event) => (event.type === "invoked" ? event.client : "")));
  const part = history.filter(
    (event) => event.type !== "fault" || event.client === undefined || clients.has(event.client),
  );
  const from = begins[0]?.at ?? at - AFTER_MS;
  return formatHistory(part, { ...(ops.length > 0 && { ops }), from, to: at + AFTER_MS });
}
