import { AsyncLocalStorage } from "node:async_hooks";
import { inspect } from "node:util";

/** One execution of a test with its hooks. In CI, a test in real time that fails has a second one. */
interface Try {
  readonly test: string;
  state: "running" | "passed" | "failed";
  /** What nobody handled while it was running. */
  readonly unhandled: unknown[];
  readonly cleanups: (() => void)[];
}

// Files that share a process may load this module more than once.
const SHARED = Symbol.for("holdfast.test.tries");
const shared = globalThis as { [SHARED]?: AsyncLocalStorage<Try> };
shared[SHARED] ??= watchUnhandledErrors();
/** The try that started the current code, through any number of promises and timers. */
const tries = shared[SHARED];

// Tests may replace the global one.
const { setImmediate } = globalThis;

/**
 * Runs one try of a test. An unhandled rejection or exception of something that it started has one of three effects:
 *
 * - While the try runs, it fails the try, like an assertion.
 * - After the try has passed, it fails the whole run, as Vitest does by default.
 * - After the try has failed, it is only printed. The test stopped before it could await its promises, and that
 *   failure is already reported. Otherwise a second try could never pass the run.
 */
export async function runTry(
  test: string,
  run: () => Promise<void>,
  hasFailed: () => boolean,
): Promise<void> {
  const current: Try = { test, state: "running", unhandled: [], cleanups: [] };
  await tries.run(current, run);
  // Node reports rejections after the microtasks of the same turn.
  await new Promise((resolve) => setImmediate(resolve));
  current.state = hasFailed() || current.unhandled.length > 0 ? "failed" : "passed";
  const cleanups = current.cleanups.splice(0);
  if (current.state === "failed") for (const cleanup of cleanups) tries.run(current, cleanup);
  if (current.unhandled.length > 0) throw new AggregateError(current.unhandled);
}

/** Ends what would disturb the next try, if this one fails. Does nothing outside a test, as in `beforeAll`. */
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
        // Vitest reports it only if it has the only listener.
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
