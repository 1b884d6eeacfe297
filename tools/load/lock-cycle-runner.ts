import { setTimeout as sleep } from "node:timers/promises";

/** One use of a lock, from acquisition to release. */
export interface Cycle {
  readonly kind: string;
  /** Rejects with the error that a caller of the lock would see. */
  run(): Promise<void>;
}

export interface CycleStats {
  /** Finished cycles by kind, including failed ones. */
  readonly done: Record<string, number>;
  /** Failed cycles by error code. */
  readonly errors: Record<string, number>;
  /** The first few failures that no fault explains. */
  readonly unexpected: readonly string[];
}

const MAX_EXAMPLES = 5;

/** Starts cycles at random times without waiting for earlier ones, like requests to a busy service. */
export function createCycleRunner(options: {
  next(): Cycle;
  /** Cycles per second. */
  readonly rate: number;
  /** The maximum number of concurrent cycles. */
  readonly clients: number;
  /** Returns the error's code, or undefined if the failure is unexpected. */
  codeOf(error: unknown): string | undefined;
}) {
  const { next, rate, clients, codeOf } = options;
  const inFlight = new Map<Promise<void>, string>();
  const done: Record<string, number> = {};
  const errors: Record<string, number> = {};
  const unexpected: string[] = [];
  let timer: NodeJS.Timeout | undefined;

  async function run({ kind, run }: Cycle): Promise<void> {
    try {
      await run();
    } catch (error) {
      const code = codeOf(error);
      if (code === undefined && unexpected.length < MAX_EXAMPLES) unexpected.push(`${kind}: ${error}`);
      increment(errors, code ?? "unexpected");
    }
    increment(done, kind);
  }

  function start(): void {
    // Exponentially distributed delays keep start times independent.
    const pauseMs = (-Math.log(1 - Math.random()) * 1000) / rate;
    timer = setTimeout(() => {
      if (inFlight.size < clients) {
        const cycle = next();
        const running = run(cycle);
        inFlight.set(running, cycle.kind);
        void running.then(() => inFlight.delete(running));
      }
      start();
    }, pauseMs);
  }

  return {
    start,
    /** Stops starting cycles. Returns the kinds of any cycles still running after `timeoutMs`. */
    async stop(timeoutMs: number): Promise<string[]> {
      clearTimeout(timer);
      const timeoutController = new AbortController();
      const timeout = sleep(timeoutMs, undefined, { signal: timeoutController.signal }).catch(() => {});
      await Promise.race([Promise.all(inFlight.keys()), timeout]);
      timeoutController.abort();
      return [...inFlight.values()];
    },
    figures: (): CycleStats => ({ done, errors, unexpected }),
  };
}

export function increment(counts: Record<string, number>, key: string, times = 1): void {
  counts[key] = (counts[key] ?? 0) + times;
}

export function randomBetween(min: number, max: number): number {
  return min + Math.random() * (max - min);
}

/** An integer from 0 to `count` - 1. */
export function randomIntBelow(count: number): number {
  return Math.floor(Math.random() * count);
}

export function pickRandom<T>(items: readonly T[]): T {
  return items[randomIntBelow(items.length)] as T;
}

export function randomTimeoutSignal(minMs: number, maxMs: number): AbortSignal {
  return AbortSignal.timeout(Math.round(randomBetween(minMs, maxMs)));
}

/** Returns the error's code if contention or a database fault explains it, otherwise undefined. */
export function expectedErrorCode(expected: readonly string[], error: unknown): string | undefined {
  // The automatic release at the end of the block also failed.
  if (error instanceof SuppressedError) return expectedErrorCode(expected, error.suppressed);
  if (error instanceof DOMException && error.name === "TimeoutError") return "aborted";
  const code = (error as { code?: unknown } | null)?.code;
  return expected.find((known) => known === code);
}

/** Number of contended locks of each kind at `BASE_RATE`. */
const CONTENDED_LOCK_COUNTS = {
  mutex: 4,
  renewed: 3,
  shared: 2,
  permits: 2,
  several: 4,
  busy: 3,
  election: 3,
} as const;
const BASE_RATE = 25;

/** Permits per semaphore. */
export const PERMITS = 4;
/** Read/write lock capacity. A writer takes all of it. */
export const READ_WRITE_CAPACITY = 1_000_000;

/** Lock names for one process's clients. */
export interface LockNames {
  /** Returns a lock name that all processes compete for. */
  contended(kind: keyof typeof CONTENDED_LOCK_COUNTS): string;
  /** Returns an unused name, to expose per-name state that's never freed. `purpose` shows its origin in reports. */
  fresh(purpose: string): string;
}

/**
 * @param totalRate - Cycles per second across all processes. Higher rates use more locks to keep contention constant.
 */
export function createLockNames(process: string, totalRate: number): LockNames {
  let lastId = 0;
  return {
    contended: (kind) =>
      `${kind}-${randomIntBelow(Math.ceil((CONTENDED_LOCK_COUNTS[kind] * totalRate) / BASE_RATE))}`,
    fresh: (purpose) => `fresh-${process}-${purpose}-${++lastId}`,
  };
}
