import { AsyncLocalStorage } from "node:async_hooks";
import { inspect } from "node:util";

/** One attempt at a test, including its hooks. In CI, a failing real-time test is retried once. */
interface TestAttempt {
  readonly test: string;
  state: "running" | "passed" | "failed";
  /** Unhandled rejections and exceptions raised during this attempt. */
  readonly unhandled: unknown[];
  readonly cleanups: (() => void)[];
}

// Files that share a process may load this module more than once.
const STORAGE_KEY = Symbol.for("holdfast.test.tries");
const shared = globalThis as { [STORAGE_KEY]?: AsyncLocalStorage<TestAttempt> };
shared[STORAGE_KEY] ??= watchUnhandledErrors();
/** Tracks which attempt started the current code, across promises and timers. */
const attemptStorage = shared[STORAGE_KEY];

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
export async function runAttempt(
  test: string,
  run: () => Promise<void>,
  hasFailed: () => boolean,
): Promise<void> {
  const current: TestAttempt = { test, state: "running", unhandled: [], cleanups: [] };
  await attemptStorage.run(current, run);
  // Node reports unhandled rejections after the current tick's microtasks.
  await new Promise((resolve) => setImmediate(resolve));
  current.state = hasFailed() || current.unhandled.length > 0 ? "failed" : "passed";
  const cleanups = current.cleanups.splice(0);
  if (current.state === "failed") for (const cleanup of cleanups) attemptStorage.run(current, cleanup);
  if (current.unhandled.length > 0) throw new AggregateError(current.unhandled);
}

/**
 * Registers a cleanup that runs if this attempt fails, so the retry isn't affected. Does nothing outside a test, such
 * as in `beforeAll`.
 */
export function onAttemptFailure(cleanup: () => void): void {
  const current = attemptStorage.getStore();
  if (current?.state === "running") current.cleanups.push(cleanup);
  else if (current?.state === "failed") queueMicrotask(cleanup);
}

function watchUnhandledErrors(): AsyncLocalStorage<TestAttempt> {
  const storage = new AsyncLocalStorage<TestAttempt>();
  const events: NodeJS.EventEmitter = process;
  for (const event of ["unhandledRejection", "uncaughtException"]) {
    const listener = (error: unknown, origin: unknown) => {
      const owner = storage.getStore();
      if (owner?.state === "running") {
        owner.unhandled.push(new Error(`${event}: ${describeError(error)}`, { cause: error }));
      } else if (owner?.state === "failed") {
        process.stderr.write(`Left behind by a failed try of "${owner.test}": ${describeError(error)}\n`);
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

function describeError(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : inspect(error);
}
