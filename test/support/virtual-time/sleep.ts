/** Sleeps on the global timers, so it follows fake time. In real time, use `node:timers/promises`. */
export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
