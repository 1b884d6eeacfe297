/** Passes instantly under virtual time. */
export const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/** A handler that takes `ms`, and counts its runs and how many of them overlap. */
export function timedWork(ms: number) {
  const counts = { runs: 0, mostAtOnce: 0 };
  let running = 0;
  async function work(): Promise<void> {
    counts.runs++;
    counts.mostAtOnce = Math.max(counts.mostAtOnce, ++running);
    await sleep(ms);
    running--;
  }
  return { work, counts };
}
