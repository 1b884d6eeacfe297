import { execFileSync } from "node:child_process";
import { heapUsage } from "../support/inspector.ts";
import type { ClientsFigures } from "./clients-host.ts";
import { count } from "./cycles.ts";
import type { EngineFigures } from "./gateway-host.ts";
import type { OwnMemory } from "./process-memory.ts";
import type { Processes } from "./processes.ts";

/** A process's memory usage in bytes. Only this tool's processes report `OwnMemory`. */
export interface ProcessFigures extends Partial<OwnMemory> {
  /** Resident memory, as reported by the OS. */
  readonly rss: number;
}

/** A snapshot of the run. Counts are cumulative. */
export interface Sample {
  /** Since the clients started. */
  readonly minutes: number;
  readonly processes: Readonly<Record<string, ProcessFigures>>;
  readonly engine: EngineFigures;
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
  compared: Pick<Sample, "holds" | "violations">,
  minutes: number,
): Promise<{ sample: Sample; clients: ClientsFigures[] }> {
  // Read resident memory first, because the other measurements trigger garbage collection.
  const resident = Object.entries(pids).map(([name, pid]) => [name, residentMemory(name, pid)] as const);
  const [own, gatewayMemory, workerHeap, engine] = await Promise.all([
    Promise.all([...clients].map(async ([name, host]) => [name, await host.call("figures")] as const)),
    gateway.call("memory"),
    service.inspector === undefined
      ? undefined
      : heapUsage(service.inspector, `${service.url}/bare`).catch(() => undefined),
    gateway.call("engine"),
  ]);
  const more: Record<string, Partial<OwnMemory>> = { gateway: gatewayMemory };
  if (workerHeap) more.workerd = { heapUsed: workerHeap.usedSize };
  for (const [name, { heapUsed, external }] of own) more[name] = { heapUsed, external };
  const processes = resident.map(([name, rss]) => [name, { rss, ...more[name] }] as const);
  const figures = own.map(([, figures]) => figures);
  const sample: Sample = {
    minutes,
    processes: Object.fromEntries(processes),
    engine,
    cycles: sum(figures.map(({ done }) => done)),
    errors: sum(figures.map(({ errors }) => errors)),
    ...compared,
  };
  return { sample, clients: figures };
}

export function total(counts: Readonly<Record<string, number>>): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

function sum(all: readonly Readonly<Record<string, number>>[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const one of all) for (const [key, times] of Object.entries(one)) count(counts, key, times);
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
