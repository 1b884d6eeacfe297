import { sleep } from "../../support/virtual-time/sleep.ts";

/** Creates a handler that takes `ms` and tracks its run count and peak concurrency. */
export function timedWork(ms: number) {
  const counts = { runs: 0, peakConcurrency: 0 };
  let running = 0;
  async function work(): Promise<void> {
    counts.runs++;
    counts.peakConcurrency = Math.max(counts.peakConcurrency, ++running);
    await sleep(ms);
    running--;
  }
  return { work, counts };
}
