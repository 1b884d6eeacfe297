import { AsyncLocalStorage } from "node:async_hooks";
import { inspect } from "node:util";

/** One attempt at a test, including its hooks. In CI, a failing real-time test is retried once. */
interface TestAttempt {
  readonly testName: string;
  state: "running" | "passed" | "failed";
  /** Unhandled rejections and exceptions raised during this attempt. */
  readonly unhandledErrors: unknown[];
  readonly cleanups: (() => void)[];
}

// Files that share a process may load this module more than once.
const STORAGE_KEY = Symbol.for("holdfast.test.tries");
const globalScope = globalThis as { [STORAGE_KEY]?: AsyncLocalStorage<TestAttempt> };
globalScope[STORAGE_KEY] ??= watchUnhandledErrors();
/** Tracks which attempt started the current code, across promises and timers. */
const attemptStorage = globalScope[STORAGE_KEY];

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
export async function runTestAttempt(
  testName: string,
  runTest: () => Promise<void>,
  hasFailed: () => boolean,
): Promise<void> {
  const attempt: TestAttempt = { testName, state: "running", unhandledErrors: [], cleanups: [] };
  await attemptStorage.run(attempt, runTest);
  // Node reports unhandled rejections after the current tick's microtasks.
  await new Promise((resolve) => setImmediate(resolve));
  attempt.state = hasFailed() || attempt.unhandledErrors.length > 0 ? "failed" : "passed";
  const cleanups = attempt.cleanups.splice(0);
  if (attempt.state === "failed") for (const cleanup of cleanups) attemptStorage.run(attempt, cleanup);
  if (attempt.unhandledErrors.length > 0) throw new AggregateError(attempt.unhandledErrors);
}

/**
 * Registers a cleanup that runs if this attempt fails, so the retry isn't affected. Does nothing outside a test, such
 * as in `beforeAll`.
 */
export function onAttemptFailure(cleanup: () => void): void {
  const attempt = attemptStorage.getStore();
  if (attempt?.state === "running") attempt.cleanups.push(cleanup);
  else if (attempt?.state === "failed") queueMicrotask(cleanup);
}

function watchUnhandledErrors(): AsyncLocalStorage<TestAttempt> {
  const storage = new AsyncLocalStorage<TestAttempt>();
  const processEvents: NodeJS.EventEmitter = process;
  for (const event of ["unhandledRejection", "uncaughtException"]) {
    const listener = (error: unknown, origin: unknown) => {
      const owningAttempt = storage.getStore();
      if (owningAttempt?.state === "running") {
        owningAttempt.unhandledErrors.push(new Error(`${event}: ${describeError(error)}`, { cause: error }));
      } else if (owningAttempt?.state === "failed") {
        process.stderr.write(
          `Left behind by a failed try of "${owningAttempt.testName}": ${describeError(error)}\n`,
        );
      } else {
        // Vitest only reports the error if there are no other listeners.
        processEvents.off(event, listener);
        processEvents.emit(event, error, origin);
        processEvents.on(event, listener);
      }
    };
    processEvents.on(event, listener);
  }
  return storage;
}

function describeError(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : inspect(error);
}
