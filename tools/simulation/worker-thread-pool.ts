import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { RunOptions, RunResult } from "./run-seed.ts";

/** A run's result without its history. Rerun the seed to get the history. */
export type RunOutcome = Omit<RunResult, "history">;

export type Thread = ReturnType<typeof openThread>;

/** A run usually takes about a second. */
const RUN_TIMEOUT_MS = 120_000;

/**
 * Opens a worker thread that runs seeds. The thread is replaced if a seed hangs.
 *
 * @param mutant - The mutant to test. Default: the unmodified source.
 */
export function openThread(mutant?: string) {
  let worker: Worker | undefined;
  const close = async () => {
    await worker?.terminate();
    worker = undefined;
  };
  return {
    /** @throws Error if the run itself could not be executed. */
    async run(run: RunOptions): Promise<RunOutcome> {
      worker ??= new Worker(new URL("./seed-worker-thread.ts", import.meta.url), { workerData: mutant });
      worker.postMessage(run);
      const timeoutSignal = AbortSignal.timeout(RUN_TIMEOUT_MS);
      try {
        const [outcome] = await once(worker, "message", { signal: timeoutSignal });
        return outcome;
      } catch (error) {
        await close();
        if (!timeoutSignal.aborted) throw error;
        const { seed, primitive = "mutex" } = run;
        const hangViolation = { promise: "hangs", at: 0, ops: [], text: `seed ${seed} did not finish` };
        return {
          seed,
          primitive,
          cycles: 0,
          simulatedMs: 0,
          events: 0,
          injected: [],
          violations: [hangViolation],
        };
      }
    },
    close,
  };
}

/** Runs seeds in parallel, one per core, and reports outcomes as they arrive. */
export async function runAll(
  runs: readonly RunOptions[],
  jobs: number,
  onOutcome: (outcome: RunOutcome, run: RunOptions) => void,
): Promise<void> {
  const pendingRuns = runs.values();
  const runWorker = async () => {
    const thread = openThread();
    for (const run of pendingRuns) onOutcome(await thread.run(run), run);
    await thread.close();
  };
  await Promise.all(Array.from({ length: jobs }, runWorker));
}
