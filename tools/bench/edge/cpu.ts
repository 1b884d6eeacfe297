import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { type Bench, begin, inTurns, newName } from "../bench.ts";
import { bundleLibraries, startEdgeWorker } from "./edge-worker.ts";

/** Time for a release in the background, and for the compiler's threads. */
const SETTLE_MS = 100;

/**
 * The CPU time of workerd for a request that takes a free lock: the first one of a new process, and one of `count` after
 * as many others. Only Linux reports the time of another process exactly enough.
 */
export async function workerCpu(bench: Bench, count: number): Promise<void> {
  if (process.platform !== "linux") return;
  const { network } = bench;
  const libraries = await bundleLibraries();
  await network.call("setRtt", 0);
  // The database has the scripts, as it has after the first request of a deployment.
  for (const library of libraries) {
    await using worker = await startEdgeWorker(network, library);
    await worker.call("locked", newName());
    await sleep(SETTLE_MS);
  }

  await inTurns(bench.runs, libraries, async (library) => {
    const add = begin(bench, "CPU of a Worker's request with a free lock", library.name);
    const others = childProcesses();
    await using worker = await startEdgeWorker(network, library);
    const workerd = childProcesses().filter((pid) => !others.includes(pid));
    const cpuMsEach = async (use: "idle" | "locked", requests: number) => {
      const before = cpuMs(workerd);
      for (let i = 0; i < requests; i++) await worker.call(use, newName());
      await sleep(SETTLE_MS);
      return (cpuMs(workerd) - before) / requests;
    };
    // Miniflare has a Worker of its own in front, which must not count as cold.
    await cpuMsEach("idle", 20);
    add("first", "ms", await cpuMsEach("locked", 1));
    await cpuMsEach("locked", count);
    add("warm", "ms", await cpuMsEach("locked", count));
    add("without a lock", "ms", await cpuMsEach("idle", count));
  });
}

function threadFiles(pid: string, file: string): string[] {
  return readdirSync(`/proc/${pid}/task`).map((id) =>
    readFileSync(`/proc/${pid}/task/${id}/${file}`, "utf8"),
  );
}

function childProcesses(): string[] {
  return threadFiles("self", "children").flatMap((pids) => pids.match(/\d+/g) ?? []);
}

/** The first number of `schedstat` is the time on a CPU, in nanoseconds. */
function cpuMs(pids: readonly string[]): number {
  const threads = pids.flatMap((pid) => threadFiles(pid, "schedstat"));
  return threads.reduce((sum, line) => sum + Number.parseInt(line, 10), 0) / 1e6;
}
