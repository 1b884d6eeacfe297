import { AsyncLocalStorage } from "node:async_hooks";
import { inspect } from "node:util";

/** One attempt at a test, including its hooks. In CI, a failing real-time test is retried once. */
interface Try {
  readonly test: string;
  state: "running" | "passed" | "failed";
  /** Unhandled rejections and exceptions raised during this attempt. */
  readonly unhandled: unknown[];
  readonly cleanups: (() => void)[];
}

// Files that share a process may load this module more than once.
const SHARED = Symbol.for("holdfast.test.tries");
const shared = globalThis as { [SHARED]?: AsyncLocalStorage<Try> };
shared[SHARED] ??= watchUnhandledErrors();
/** Tracks which attempt started the current code, across promises and timers. */
const tries = shared[SHARED];

// Tests may replace the global `setImmediate`.
const { setImmediate } = globalThis;

/**
 * Runs one attempt at a test. The effect of an unhandled rejection or exception from code it started depends on timing:
 *
 * - During the attempt, it fails the attempt, like an assertion.
 * - After the attempt passes, it fails the whole run, as Vitest does by default.
 * - After the attempt fails, it's only printed, because the test stopped before awaiting its promises and that failure
 *   is already reported. Otherwise, the run would fail even if the retry passed.
 */
export async function runTry(
  test: string,
  run: () => Promise<void>,
  hasFailed: () => boolean,
): Promise<void> {
  const current: Try = { test, state: "running", unhandled: [], cleanups: [] };
  await tries.run(current, run);
  // Node reports unhandled rejections after the current tick's microtasks.
  await new Promise((resolve) => setImmediate(resolve));
  current.state = hasFailed() || current.unhandled.length > 0 ? "failed" : "passed";
  const cleanups = current.cleanups.splice(0);
  if (current.state === "failed") for (const cleanup of cleanups) tries.run(current, cleanup);
  if (current.unhandled.length > 0) throw new AggregateError(current.unhandled);
}

/**
 * Registers a cleanup that runs if this attempt fails, so the retry isn't affected. Does nothing outside a test, such
 * as in `beforeAll`.
 */
export function ifTryFails(cleanup: () => void): void {
  const current = tries.getStore();
  if (current?.state === "running") current.cleanups.push(cleanup);
  else if (current?.state === "failed") queueMicrotask(cleanup);
}

function watchUnhandledErrors(): AsyncLocalStorage<Try> {
  const storage = new AsyncLocalStorage<Try>();
  const events: NodeJS.EventEmitter = process;
  for (const event of ["unhandledRejection", "uncaughtException"]) {
    const listener = (error: unknown, origin: unknown) => {
      const owner = storage.getStore();
      if (owner?.state === "running") {
        owner.unhandled.push(new Error(`${event}: ${describe(error)}`, { cause: error }));
      } else if (owner?.state === "failed") {
        process.stderr.write(`Left behind by a failed try of "${owner.test}": ${describe(error)}\n`);
      } else {
        // Vitest only reports the error if there are no other listeners.
        events.off(event, listener);
        events.emit(event, error, origin);
        events.on(event, listener);
      }
    };
    events.on(event, listener);
  }
  return storage;
}

function describe(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : inspect(error);
}
