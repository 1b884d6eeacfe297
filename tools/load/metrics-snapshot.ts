import { execFileSync } from "node:child_process";
import { heapUsage } from "../support/v8-inspector.ts";
import type { ClientsStats } from "./clients-process-main.ts";
import type { EngineStats } from "./gateway-process-main.ts";
import { increment } from "./lock-cycle-runner.ts";
import type { ProcessMemory } from "./process-memory.ts";
import type { Processes } from "./start-processes.ts";

/** A process's memory usage in bytes. Only this tool's processes report `ProcessMemory`. */
export interface ProcessStats extends Partial<ProcessMemory> {
  /** Resident memory, as reported by the OS. */
  readonly rss: number;
}

/** A snapshot of the run. Counts are cumulative. */
export interface Sample {
  /** Since the clients started. */
  readonly minutes: number;
  readonly processes: Readonly<Record<string, ProcessStats>>;
  readonly engine: EngineStats;
  /** Finished cycles, by kind. */
  readonly cycles: Readonly<Record<string, number>>;
  /** Failed cycles, by error code. */
  readonly errors: Readonly<Record<string, number>>;
  /** Number of holds checked for violations. */
  readonly holds: number;
  readonly violations: number;
}

/** Also returns each client process's statistics for the report. */
export async function takeSample(
  { clients, gateway, service, pids }: Processes,
  holdCounts: Pick<Sample, "holds" | "violations">,
  minutes: number,
): Promise<{ sample: Sample; clients: ClientsStats[] }> {
  // Read resident memory first, because the other measurements trigger garbage collection.
  const rssByProcess = Object.entries(pids).map(([name, pid]) => [name, residentMemory(name, pid)] as const);
  const [statsByClient, gatewayMemory, workerHeap, engine] = await Promise.all([
    Promise.all([...clients].map(async ([name, host]) => [name, await host.call("figures")] as const)),
    gateway.call("memory"),
    service.inspector === undefined
      ? undefined
      : heapUsage(service.inspector, `${service.url}/bare`).catch(() => undefined),
    gateway.call("engine"),
  ]);
  const heapByProcess: Record<string, Partial<ProcessMemory>> = { gateway: gatewayMemory };
  if (workerHeap) heapByProcess.workerd = { heapUsed: workerHeap.usedSize };
  for (const [name, { heapUsed, external }] of statsByClient) heapByProcess[name] = { heapUsed, external };
  const processes = rssByProcess.map(([name, rss]) => [name, { rss, ...heapByProcess[name] }] as const);
  const figures = statsByClient.map(([, figures]) => figures);
  const sample: Sample = {
    minutes,
    processes: Object.fromEntries(processes),
    engine,
    cycles: sum(figures.map(({ done }) => done)),
    errors: sum(figures.map(({ errors }) => errors)),
    ...holdCounts,
  };
  return { sample, clients: figures };
}

export function total(counts: Readonly<Record<string, number>>): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

function sum(countsList: readonly Readonly<Record<string, number>>[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const item of countsList)
    for (const [key, times] of Object.entries(item)) increment(counts, key, times);
  return counts;
}

/** @throws Error if the process has exited. */
function residentMemory(name: string, pid: number): number {
  try {
    return 1024 * Number(execFileSync("ps", ["-o", "rss=", "-p", String(pid)], { encoding: "utf8" }));
  } catch (cause) {
    // ps exits silently with status 1 if the process doesn't exist.
    const { status, stderr } = cause as { status?: number; stderr?: string };
    if (status === 1 && !stderr) throw new Error(`the process ${name} (${pid}) has ended`, { cause });
    throw cause;
  }
}
