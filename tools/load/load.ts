import { setTimeout as sleep } from "node:timers/promises";
import { conditions } from "../support/conditions.ts";
import { type Hold, sharedNow, violationsIn } from "./exclusion.ts";
import { memoryTrends } from "./memory-trends.ts";
import type { LoadOptions } from "./options.ts";
import { comeToRest, problems } from "./problems.ts";
import { type Processes, startProcesses, TOKEN } from "./processes.ts";
import { type Sample, takeSample, total } from "./sample.ts";
import { compare } from "./timings.ts";

export type LoadReport = Awaited<ReturnType<typeof load>>;

export interface Listener {
  /** Called once all processes and clients have started. */
  onStart?(processes: Processes): void | Promise<void>;
  onSample?(sample: Sample): void;
}

const SAMPLE_MS = 30_000;
const LEAST_SAMPLES = 5;
const COLLECT_MS = 1000;
/** Older holds aren't rechecked, because a day-long run produces a million. */
const RECENT_MS = 5 * 60_000;

/** @throws Error if a process dies, or the signal's reason on abort. */
export async function load(options: LoadOptions, signal: AbortSignal, listener: Listener = {}) {
  await using stack = new AsyncDisposableStack();
  const processes = await startProcesses(options, stack, signal);
  const { clients, gateway, service } = processes;
  let holds: Hold[] = [];
  let compared = 0;
  const violations = new Set<string>();
  const samples: Sample[] = [];

  const sampleNow = (minutes: number) => {
    for (const text of violationsIn(holds)) violations.add(text);
    const recent = holds.filter(({ to }) => to > sharedNow() - RECENT_MS);
    compared += holds.length - recent.length;
    holds = recent;
    return takeSample(processes, { holds: compared + holds.length, violations: violations.size }, minutes);
  };
  const sampleAfter = async (minutes: number) => {
    const { sample } = await sampleNow(minutes);
    samples.push(sample);
    listener.onSample?.(sample);
  };
  const collectHolds = async () => {
    for (const host of clients.values()) holds.push(...(await host.call("holds")));
  };

  const work = async () => {
    const rates = options.compare ? await compare(service.url, TOKEN, signal) : [];
    await sampleAfter(0);
    const before = await gateway.call("traffic");
    await gateway.call("startFaults", options.faults);
    for (const host of clients.values()) await host.call("start");
    await listener.onStart?.(processes);
    const runMs = options.minutes * 60_000;
    const sampleMs = Math.min(SAMPLE_MS, runMs / LEAST_SAMPLES);
    const began = performance.now();
    for (let next = sampleMs; next <= runMs; ) {
      await sleep(Math.min(COLLECT_MS, sampleMs), undefined, { signal });
      await collectHolds();
      const sinceMs = performance.now() - began;
      if (sinceMs < next) continue;
      await sampleAfter(sinceMs / 60_000);
      // On a busy machine a sample can take longer than the interval.
      while (next <= sinceMs) next += sampleMs;
    }
    const after = await gateway.call("traffic");
    const rest = await comeToRest(processes, options, signal);
    await collectHolds();
    /** Traffic while the clients were running. */
    const database = { requests: after.requests - before.requests, hit: after.hit - before.hit };
    return { rates, rest, database };
  };
  const { rates, rest, database } = await Promise.race([work(), processes.failure]);

  const end = await sampleNow(options.minutes);
  const trends = memoryTrends(samples, end.sample);
  const http = end.clients.find(({ answers }) => total(answers) > 0);
  return {
    options,
    conditions: conditions(),
    /** The service compared with the baseline handler. Empty without `--compare`. */
    rates,
    /** HTTP requests by kind, and responses by status and error code. */
    requests: http?.requests ?? {},
    answers: http?.answers ?? {},
    database,
    samples,
    /** Sampled after all clients stopped. */
    atRest: end.sample,
    rest,
    trends,
    problems: problems({
      trends,
      serviceHeap: {
        early: samples[1]?.processes.workerd?.heapUsed,
        atRest: end.sample.processes.workerd?.heapUsed,
      },
      rest,
      violations: [...violations],
      clients: end.clients,
      cycles: total(end.sample.cycles),
    }),
  };
}
