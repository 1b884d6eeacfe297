import type { Context, Next } from "hono";
import type { RouterRoute } from "hono/types";
import { invalid } from "../../../core/errors.ts";
import { runWithOwnHeaders, separateHeaders } from "./late-headers.ts";
import { runMounted } from "./mounted-apps.ts";
import { matchedEntries, type RouterEntry } from "./router.ts";
import { beginRun, recordEnd, recordError, type Step, type StepRun } from "./step-run.ts";

// Tracks a request through Hono. A step is a middleware or handler that matches the request.
//
// `await next()` can resolve before the handler finishes: `timeout()` responds while the handler keeps running, and
// Hono discards the handler's late response. Hono has no hook for this, so later steps are wrapped once, inside the
// router. The wrapper just calls the step unless the request has an observer.

export interface StepObserver {
  /** Called when a step or its `next` call starts. Returns a function to call when it ends. */
  open(run?: StepRun): () => void;
  /** Whether an intermediate middleware responded while the handler was still running. */
  isAnsweredEarly(): boolean;
}

const wrapped = new WeakSet<RouterEntry>();
const observers = new WeakMap<Context, readonly StepObserver[]>();

/**
 * @returns the current step's run.
 * @throws HoldfastError `invalid-argument` if this Hono version stores its steps differently.
 */
export function observeLaterSteps(c: Context, observer: StepObserver): StepRun {
  const entries = matchedEntries(c);
  if (entries.length === 0)
    throw invalid("the middleware cannot track handlers in this version of Hono. Use Hono 4.10 to 5.");
  separateHeaders(c);
  for (const entry of entries.slice(c.req.routeIndex + 1)) if (!wrapped.has(entry)) wrap(entry);
  observers.set(c, [...(observers.get(c) ?? []), observer]);
  return beginRun(c, describeStep(c));
}

function wrap(entry: RouterEntry): void {
  const original: RouterEntry = [...entry];
  entry[0] = (c, next) => (observers.has(c) ? runStep(c, original, next) : original[0](c, next));
  wrapped.add(entry);
}

async function runStep(c: Context, [call, { handler }]: RouterEntry, next: Next): Promise<unknown> {
  const all = observers.get(c) ?? [];
  const run = beginRun(c, describeStep(c));
  const errorBefore = c.error;
  const isMounted = "__COMPOSED_HANDLER" in handler;
  const callStep = (given: Next) => (isMounted ? runMounted(c, call, given, run) : call(c, given));

  async function observed<T>(work: () => Promise<T>, begun?: StepRun): Promise<T> {
    const closes = all.map((observer) => observer.open(begun));
    try {
      return await work();
    } finally {
      for (const close of closes) close();
    }
  }

  return observed(async () => {
    // If the next step throws, the `next` call stays pending until `onError` has handled the error.
    const result = await runWithOwnHeaders(c, callStep, () => observed(next)).catch((error: unknown) => {
      recordError(c, run, error);
      throw error;
    });
    // Ignore a mounted step's result. It's always `c.res`, which may be another step's response if that step responded
    // early.
    const own = isMounted ? undefined : result;
    if (!run.response && (own || !all.some((observer) => observer.isAnsweredEarly())))
      recordEnd(c, run, own, errorBefore);
    return result;
  }, run);
}

function describeStep(c: Context): Step {
  const [current, ...later] = matchedEntries(c).slice(c.req.routeIndex);
  return { isLast: !current || !later.some(([, route]) => covers(current[1], route)) };
}

/** Whether the first route matches every request that `other` does. Both match the current request. */
function covers({ method, path }: RouterRoute, other: RouterRoute): boolean {
  if (method !== "ALL" && method !== other.method) return false;
  if (other.path.endsWith("*") && !path.endsWith("*")) return false;
  const others = other.path.split("/");
  return path.split("/").every((part, i) => part === others[i] || /^(\*|:\w+)$/.test(part));
}
