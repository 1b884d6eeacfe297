import { setImmediate as nextTurn } from "node:timers/promises";

/** A process's self-reported memory in bytes, after a full garbage collection. */
export interface ProcessMemory {
  readonly heapUsed: number;
  /** Off-heap memory: buffers and native allocations tied to JavaScript objects. */
  readonly external: number;
}

export async function readProcessMemory(): Promise<ProcessMemory> {
  // Collect twice, because objects with finalizers survive the first collection.
  globalThis.gc?.();
  await nextTurn();
  globalThis.gc?.();
  const { heapUsed, external } = process.memoryUsage();
  return { heapUsed, external };
}
