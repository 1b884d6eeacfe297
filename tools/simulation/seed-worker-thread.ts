import { parentPort, workerData } from "node:worker_threads";
import { dispatchSeed, REAL_CODE } from "./dispatch-seed.ts";
import { MUTANTS } from "./mutants/list/index.ts";
import { loadMutant } from "./mutants/mutant.ts";
import type { RunOptions } from "./run-seed.ts";

const mutant = MUTANTS.find(({ name }) => name === workerData);
const code = mutant ? await loadMutant(mutant) : REAL_CODE;

parentPort?.on("message", async (run: RunOptions) => {
  const { history: _, ...outcome } = await dispatchSeed(code, run);
  parentPort?.postMessage(outcome);
});
