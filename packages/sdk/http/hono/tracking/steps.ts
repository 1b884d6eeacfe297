import type { Context, Next } from "hono";
import type { RouterRoute } from "hono/types";
import { invalid } from "../../../core/errors.ts";
import { isolateHeaders, runWithIsolatedHeaders } from "./late-headers.ts";
import { runMountedStep } from "./mounted-apps.ts";
import { matchedEntries, type RouterEntry } from "./router.ts";
import { beginStepRun, recordEnd, recordError, type Step, type StepRun } from "./step-run.ts";

// Tracks a request through Hono. A step is a middleware or handler that matches the request.
//
// `await next()` can resolve before the handler finishes: `timeout()` responds while the handler keeps running, and
// Hono discards the handler's late response. Hono has no hook for this, so later steps are wrapped once, inside the
// router. The wrapper just calls the step unless the request has an observer.

export interface StepObserver {
  /** Called when a step or its `next` call starts. Returns a function to call when it ends. */
  open(run?: StepRun): () => void;
  /** Whether an intermediate middleware responded while the handler was still running. */
  hasRespondedEarly(): boolean;
}

const wrappedEntries = new WeakSet<RouterEntry>();
const observers = new WeakMap<Context, readonly StepObserver[]>();

/**
 * @returns the current step's run.
 * @throws HoldfastError `invalid-argument` if this Hono version stores its steps differently.
 */
export function observeDownstreamSteps(c: Context, observer: StepObserver): StepRun {
  const entries = matchedEntries(c);
  if (entries.length === 0)
    throw invalid("the middleware cannot track handlers in this version of Hono. Use Hono 4.10 to 5.");
  isolateHeaders(c);
  for (const entry of entries.slice(c.req.routeIndex + 1)) if (!wrappedEntries.has(entry)) wrap(entry);
  observers.set(c, [...(observers.get(c) ?? []), observer]);
  return beginStepRun(c, describeStep(c));
}

function wrap(entry: RouterEntry): void {
  const original: RouterEntry = [...entry];
  entry[0] = (c, next) => (observers.has(c) ? runStep(c, original, next) : original[0](c, next));
  wrappedEntries.add(entry);
}

async function runStep(c: Context, [call, { handler }]: RouterEntry, next: Next): Promise<unknown> {
  const activeObservers = observers.get(c) ?? [];
  const run = beginStepRun(c, describeStep(c));
  const errorBefore = c.error;
  const isMounted = "__COMPOSED_HANDLER" in handler;
  const callStep = (stepNext: Next) =>
    isMounted ? runMountedStep(c, call, stepNext, run) : call(c, stepNext);

  async function withObservers<T>(fn: () => Promise<T>, startedRun?: StepRun): Promise<T> {
    const closeCallbacks = activeObservers.map((observer) => observer.open(startedRun));
    try {
      return await fn();
    } finally {
      for (const close of closeCallbacks) close();
    }
  }

  return withObservers(async () => {
    // If the next step throws, the `next` call stays pending until `onError` has handled the error.
    const result = await runWithIsolatedHeaders(c, callStep, () => withObservers(next)).catch(
      (error: unknown) => {
        recordError(c, run, error);
        throw error;
      },
    );
    // Ignore a mounted step's result. It's always `c.res`, which may be another step's response if that step responded
    // early.
    const stepResult = isMounted ? undefined : result;
    if (!run.response && (stepResult || !activeObservers.some((observer) => observer.hasRespondedEarly())))
      recordEnd(c, run, stepResult, errorBefore);
    return result;
  }, run);
}

function describeStep(c: Context): Step {
  const [current, ...laterEntries] = matchedEntries(c).slice(c.req.routeIndex);
  return { isLast: !current || !laterEntries.some(([, route]) => coversRoute(current[1], route)) };
}

/** Whether the first route matches every request that `other` does. Both match the current request. */
function coversRoute({ method, path }: RouterRoute, other: RouterRoute): boolean {
  if (method !== "ALL" && method !== other.method) return false;
  if (other.path.endsWith("*") && !path.endsWith("*")) return false;
  const otherSegments = other.path.split("/");
  return path.split("/").every((part, i) => part === otherSegments[i] || /^(\*|:\w+)$/.test(part));
}
