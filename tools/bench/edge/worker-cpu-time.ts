import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { type Bench, beginMeasurement, newName, runInterleaved } from "../benchmark-runner.ts";
import type { Network } from "../start-simulated-network.ts";
import { createServiceVariables } from "./service-variables.ts";
import {
  bundleLibraries,
  type EdgeLibrary,
  SINGLE_CALL_ENTRIES,
  startEdgeWorker,
  UPSTASH_LOCK,
} from "./start-benchmark-worker.ts";

// Measures workerd's CPU time per request: for a new process's first request, and averaged over `count` requests after
// `count` warm-up requests. Only Linux reports another process's CPU time precisely enough.

/** Time for background releases and compiler threads to finish. */
const SETTLE_MS = 100;
/** Startup noise exceeds one module's load time, so each start loads copies totaling this many bytes. */
const LOADED_BYTES = 5_000_000;
const MAX_COPIES = 1000;

/**
 * The baseline for load times. workerd loads modules at startup, so a module's load time is what it adds to this
 * Worker's startup.
 */
const EMPTY_WORKER: EdgeLibrary = {
  name: "empty",
  code: "export default { fetch: () => Response.json({}) };",
};

interface RequestPlan {
  readonly use: "locked" | "call";
  readonly nextName: () => string;
  readonly count: number;
}

/** Milliseconds per request. */
interface CpuTimes {
  readonly first: number;
  readonly warm: number;
  readonly idle: number;
}

type CpuTimesWithLoad = CpuTimes & { readonly load: number };

/** Measures a request that acquires an uncontended lock. */
export async function workerCpu(bench: Bench, count: number): Promise<void> {
  if (process.platform !== "linux") return;
  const libraries = await bundleLibraries();
  const requests: RequestPlan = { use: "locked", nextName: newName, count };
  await loadScripts(bench.network, libraries, requests);
  await runInterleaved(bench.runs, libraries, async (library) => {
    const add = beginMeasurement(bench, "Worker CPU time per request, uncontended lock", library.name);
    const { first, warm, idle } = await measure(bench.network, library, requests);
    add("load", "ms", await measureLoadMs(bench.network, library));
    add("first", "ms", first);
    add("warm", "ms", warm);
    add("without a lock", "ms", idle);
  });
}

/**
 * Measures `isFirst`, `once`, a job, and an acquire through the lock service. Results are also reported relative to
 * `@upstash/lock` in the same round, which ran under the same machine load.
 */
export async function callCpu(bench: Bench, count: number): Promise<void> {
  if (process.platform !== "linux") return;
  const env = await createServiceVariables(bench.network);
  const libraries = (await bundleLibraries(SINGLE_CALL_ENTRIES)).map((library) => ({ ...library, env }));
  // Each name is a minute number, because jobs need a scheduled time. Even the last is in the past.
  let minute = Math.floor(Date.now() / 60_000) - libraries.length * (bench.runs + 1) * (2 * count + 1);
  const requests: RequestPlan = { use: "call", nextName: () => String(++minute), count };
  await loadScripts(bench.network, libraries, requests);
  for (let round = 0; round < bench.runs; round++) {
    const times = new Map<string, CpuTimesWithLoad>();
    for (const library of libraries) {
      const load = await measureLoadMs(bench.network, library);
      times.set(library.name, { load, ...(await measure(bench.network, library, requests)) });
    }
    const upstashTimes = times.get(UPSTASH_LOCK) as CpuTimesWithLoad;
    for (const [name, { load, first, warm }] of times) {
      const add = beginMeasurement(bench, "Worker CPU time per request, by API", name);
      add("load", "ms", load);
      add("first", "ms", first);
      add("warm", "ms", warm);
      add("load and first, as a ratio", "times", (load + first) / (upstashTimes.load + upstashTimes.first));
      add("first, as a ratio", "times", first / upstashTimes.first);
      add("warm, as a ratio", "times", warm / upstashTimes.warm);
    }
  }
}

/** Loads the scripts into the database, as a deployment's first request would. */
async function loadScripts(
  network: Network,
  libraries: readonly EdgeLibrary[],
  { use, nextName }: RequestPlan,
): Promise<void> {
  await network.call("setRtt", 0);
  for (const library of libraries) {
    await using worker = await startEdgeWorker(network, library);
    await worker.call(use, nextName());
    await sleep(SETTLE_MS);
  }
}

/** The CPU time a new workerd process takes to become ready. */
async function startupCpuMs(network: Network, library: EdgeLibrary, copies: number): Promise<number> {
  const existingPids = childProcesses();
  await using _worker = await startEdgeWorker(network, library, copies);
  return cpuMs(childProcesses().filter((pid) => !existingPids.includes(pid)));
}

/** The CPU time to compile and evaluate a library's module, in milliseconds. */
export async function measureLoadMs(network: Network, library: EdgeLibrary): Promise<number> {
  const copies = Math.min(Math.ceil(LOADED_BYTES / library.code.length), MAX_COPIES);
  const emptyMs = await startupCpuMs(network, EMPTY_WORKER, 1);
  return ((await startupCpuMs(network, library, copies)) - emptyMs) / copies;
}

async function measure(
  network: Network,
  library: EdgeLibrary,
  { use, nextName, count }: RequestPlan,
): Promise<CpuTimes> {
  const existingPids = childProcesses();
  await using worker = await startEdgeWorker(network, library);
  const workerdPids = childProcesses().filter((pid) => !existingPids.includes(pid));
  const cpuMsPerRequest = async (send: () => Promise<unknown>, requests: number) => {
    const before = cpuMs(workerdPids);
    for (let i = 0; i < requests; i++) await send();
    await sleep(SETTLE_MS);
    return (cpuMs(workerdPids) - before) / requests;
  };
  const [call, idle] = [() => worker.call(use, nextName()), () => worker.call("idle")];
  // Warm up Miniflare's own proxy Worker so its cold start isn't measured.
  await cpuMsPerRequest(idle, 20);
  const first = await cpuMsPerRequest(call, 1);
  await cpuMsPerRequest(call, count);
  return { first, warm: await cpuMsPerRequest(call, count), idle: await cpuMsPerRequest(idle, count) };
}

function readThreadFiles(pid: string, file: string): string[] {
  return readdirSync(`/proc/${pid}/task`).map((id) =>
    readFileSync(`/proc/${pid}/task/${id}/${file}`, "utf8"),
  );
}

function childProcesses(): string[] {
  return readThreadFiles("self", "children").flatMap((pids) => pids.match(/\d+/g) ?? []);
}

/** The first field of `schedstat` is CPU time in nanoseconds. */
function cpuMs(pids: readonly string[]): number {
  const threads = pids.flatMap((pid) => readThreadFiles(pid, "schedstat"));
  return threads.reduce((sum, line) => sum + Number.parseInt(line, 10), 0) / 1e6;
}
