import type { Context, Next } from "hono";
import { invalid } from "../../../../sdk/core/errors.ts";
import { runWithOwnHeaders, separateHeaders } from "./late-headers.ts";
import { type MountedEnd, runMounted } from "./mounted.ts";

// How the middleware follows a request through Hono. A step is a middleware or a handler that matches the request.
//
// `await next()` does not say that the handler has ended: `timeout()` answers while it goes on, and Hono drops the
// response that it gives later. Hono has no hook for that. So the later steps are wrapped where the router keeps them,
// once. The wrapper only calls the step, unless a request has an observer.

type StepFunction = (c: Context, next: Next) => unknown;

export interface Step {
  /** Whether it takes `next`, as middleware does. */
  readonly takesNext: boolean;
  /** Whether no step matches after it. */
  readonly isLast: boolean;
  /** Only in a mounted app with its own `onError`, where a step always returns `c.res`. Complete at its end. */
  readonly mounted?: MountedEnd | undefined;
}

/** Calls `run` with `next`, or with a function that wraps `next`, and returns its result. */
export type StepObserver = (step: Step, run: (next: Next) => unknown, next: Next) => Promise<unknown>;

/** A function and its route, as the router keeps them for all requests. */
type Entry = [call: StepFunction, route: { readonly handler: StepFunction }];

const wrapped = new WeakSet<Entry>();
const observers = new WeakMap<Context, readonly Observation[]>();

interface Observation {
  readonly observer: StepObserver;
  readonly last: Entry | undefined;
}

/**
 * Passes each step of this request after the current one through the observer.
 *
 * @returns whether there is such a step.
 * @throws HoldfastError `invalid-argument` if this version of Hono keeps its steps in another way.
 */
export function observeLaterSteps(c: Context, observer: StepObserver): boolean {
  const later = matchedEntries(c).slice(c.req.routeIndex + 1);
  separateHeaders(c);
  for (const entry of later) if (!wrapped.has(entry)) wrap(entry);
  observers.set(c, [...(observers.get(c) ?? []), { observer, last: later.at(-1) }]);
  return later.length > 0;
}

/** `hono/route` cannot be used: it has only copies, and each copy of Hono has its own symbol for the match. */
function matchedEntries({ req }: Context): readonly Entry[] {
  const request = req as unknown as Record<symbol, unknown>;
  for (const key of Object.getOwnPropertySymbols(Object.getPrototypeOf(req))) {
    const match = request[key];
    if (Array.isArray(match) && Array.isArray(match[0])) return match[0].map(([entry]: [Entry]) => entry);
  }
  throw invalid("the middleware cannot follow the handlers of this version of Hono. Use Hono 4.10 to 5.");
}

function wrap(entry: Entry): void {
  const [call, { handler }] = entry;
  const original = unmounted(handler);
  const takesNext = original.length > 1;
  entry[0] = (c, next) => {
    const observations = observers.get(c);
    if (!observations) return call(c, next);
    const mounted = original === handler ? undefined : { isLate: false };
    const callStep = (given: Next) => (mounted ? runMounted(c, call, given, mounted) : call(c, given));
    let run = (given: Next): unknown => runWithOwnHeaders(c, callStep, given);
    for (const { observer, last } of observations) {
      const inner = run;
      run = (given) => observer({ takesNext, mounted, isLast: entry === last }, inner, given);
    }
    return run(next);
  };
  wrapped.add(entry);
}

function unmounted(handler: StepFunction): StepFunction {
  const { __COMPOSED_HANDLER: inner } = handler as { __COMPOSED_HANDLER?: StepFunction };
  return inner ? unmounted(inner) : handler;
}
