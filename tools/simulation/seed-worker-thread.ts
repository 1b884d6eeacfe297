import { parentPort, workerData } from "node:worker_threads";
import { MUTANTS } from "./mutants/list/index.ts";
import { loadMutant } from "./mutants/load-mutant.ts";
import type { RunOptions } from "./run-seed.ts";
import { dispatchSeed, REAL_CODE } from "./run-seed-by-kind.ts";

const mutant = MUTANTS.find(({ name }) => name === workerData);
const code = mutant ? await loadMutant(mutant) : REAL_CODE;

parentPort?.on("message", async (run: RunOptions) => {
  const { history: _, ...outcome } = await dispatchSeed(code, run);
  parentPort?.postMessage(outcome);
});
