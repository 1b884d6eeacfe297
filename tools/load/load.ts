import { setTimeout as sleep } from "node:timers/promises";
import { describeConditions } from "../support/measurement-environment.ts";
import { compareWithBaseline } from "./latency-comparison.ts";
import { memoryTrends } from "./memory-trends.ts";
import { type Sample, takeSample, total } from "./metrics-snapshot.ts";
import { findViolations, type Hold, sharedNow } from "./mutual-exclusion-check.ts";
import type { LoadOptions } from "./options.ts";
import { findProblems, stopAndWaitForIdle } from "./pass-fail-checks.ts";
import { type Processes, startProcesses, TOKEN } from "./start-processes.ts";

export type LoadReport = Awaited<ReturnType<typeof runLoadTest>>;

export interface Listener {
  /** Called once all processes and clients have started. */
  onStart?(processes: Processes): void | Promise<void>;
  onSample?(sample: Sample): void;
}

const SAMPLE_INTERVAL_MS = 30_000;
const MIN_SAMPLES = 5;
const COLLECT_INTERVAL_MS = 1000;
/** Older holds aren't rechecked, because a day-long run produces a million. */
const RECENT_MS = 5 * 60_000;

/** @throws Error if a process dies, or the signal's reason on abort. */
export async function runLoadTest(options: LoadOptions, signal: AbortSignal, listener: Listener = {}) {
  await using stack = new AsyncDisposableStack();
  const processes = await startProcesses(options, stack, signal);
  const { clients, gateway, service } = processes;
  let holds: Hold[] = [];
  let prunedHolds = 0;
  const violations = new Set<string>();
  const samples: Sample[] = [];

  const sampleNow = (minutes: number) => {
    for (const text of findViolations(holds)) violations.add(text);
    const recent = holds.filter(({ to }) => to > sharedNow() - RECENT_MS);
    prunedHolds += holds.length - recent.length;
    holds = recent;
    return takeSample(processes, { holds: prunedHolds + holds.length, violations: violations.size }, minutes);
  };
  const recordSample = async (minutes: number) => {
    const { sample } = await sampleNow(minutes);
    samples.push(sample);
    listener.onSample?.(sample);
  };
  const collectHolds = async () => {
    for (const host of clients.values()) holds.push(...(await host.call("holds")));
  };

  const runWorkload = async () => {
    const rates = options.compare ? await compareWithBaseline(service.url, TOKEN, signal) : [];
    await recordSample(0);
    const before = await gateway.call("traffic");
    await gateway.call("startFaults", options.faults);
    for (const host of clients.values()) await host.call("start");
    await listener.onStart?.(processes);
    const runMs = options.minutes * 60_000;
    const sampleMs = Math.min(SAMPLE_INTERVAL_MS, runMs / MIN_SAMPLES);
    const startedAt = performance.now();
    for (let nextSampleMs = sampleMs; nextSampleMs <= runMs;) {
      await sleep(Math.min(COLLECT_INTERVAL_MS, sampleMs), undefined, { signal });
      await collectHolds();
      const elapsedMs = performance.now() - startedAt;
      if (elapsedMs < nextSampleMs) continue;
      await recordSample(elapsedMs / 60_000);
      // On a busy machine a sample can take longer than the interval.
      while (nextSampleMs <= elapsedMs) nextSampleMs += sampleMs;
    }
    const after = await gateway.call("traffic");
    const rest = await stopAndWaitForIdle(processes, options, signal);
    await collectHolds();
    /** Traffic while the clients were running. */
    const database = { requests: after.requests - before.requests, hit: after.hit - before.hit };
    return { rates, rest, database };
  };
  const { rates, rest, database } = await Promise.race([runWorkload(), processes.failure]);

  const finalSnapshot = await sampleNow(options.minutes);
  const trends = memoryTrends(samples, finalSnapshot.sample);
  const httpStats = finalSnapshot.clients.find(({ answers }) => total(answers) > 0);
  return {
    options,
    conditions: describeConditions(),
    /** The service compared with the baseline handler. Empty without `--compare`. */
    rates,
    /** HTTP requests by kind, and responses by status and error code. */
    requests: httpStats?.requests ?? {},
    answers: httpStats?.answers ?? {},
    database,
    samples,
    /** Sampled after all clients stopped. */
    atRest: finalSnapshot.sample,
    rest,
    trends,
    problems: findProblems({
      trends,
      serviceHeap: {
        early: samples[1]?.processes.workerd?.heapUsed,
        atRest: finalSnapshot.sample.processes.workerd?.heapUsed,
      },
      rest,
      violations: [...violations],
      clients: finalSnapshot.clients,
      cycles: total(finalSnapshot.sample.cycles),
    }),
  };
}
