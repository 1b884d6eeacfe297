import type { Context, Next } from "hono";
import { invalid } from "../../../sdk/core/errors.ts";

// All that the middleware knows about Hono's internals. A step is a middleware or a handler that matches the request.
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
  /** Whether it belongs to a mounted app with its own `onError`. Such a step always returns `c.res`. */
  readonly isMounted: boolean;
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
  const shape = { takesNext: original.length > 1, isMounted: original !== handler };
  entry[0] = (c, next) => {
    let run = (given: Next): unknown => call(c, given);
    for (const { observer, last } of observers.get(c) ?? []) {
      const inner = run;
      run = (given) => observer({ ...shape, isLast: entry === last }, inner, given);
    }
    return run(next);
  };
  wrapped.add(entry);
}

function unmounted(handler: StepFunction): StepFunction {
  const { __COMPOSED_HANDLER: inner } = handler as { __COMPOSED_HANDLER?: StepFunction };
  return inner ? unmounted(inner) : handler;
}

/** Hono reads `c.finalized` before it takes a step's response, and writes it whenever `c.res` is set. */
interface Watch {
  lastAccess: "read" | "write";
  writes: number;
  /** Called at the next write. */
  readonly listeners: (() => void)[];
}

const watches = new WeakMap<Context, Watch>();

function watchFinalized(c: Context): Watch {
  const known = watches.get(c);
  if (known) return known;
  const watch: Watch = { lastAccess: "read", writes: 0, listeners: [] };
  let { finalized } = c;
  Object.defineProperty(c, "finalized", {
    get() {
      watch.lastAccess = "read";
      return finalized;
    },
    set(value: boolean) {
      watch.lastAccess = "write";
      watch.writes++;
      finalized = value;
      for (const listener of watch.listeners.splice(0)) listener();
    },
  });
  watches.set(c, watch);
  return watch;
}

/**
 * What `c.res` is at the end of a mounted step: the step's own response, its own after another one was given, or
 * another one, since Hono has dropped the step's.
 */
export type MountedResponse = "own" | "own-but-late" | "dropped";

/** Call it before the step, and the function that it returns after it. */
export function watchMountedStep(c: Context): () => MountedResponse {
  const watch = watchFinalized(c);
  const wasAnswered = c.finalized;
  const writesBefore = watch.writes;
  return () => {
    if (watch.lastAccess === "read") return "dropped";
    return wasAnswered || watch.writes > writesBefore + 1 ? "own-but-late" : "own";
  };
}

/** Calls the listener with what `onError` makes of an error that a step has just thrown, before others can change it. */
export function onErrorResponse(c: Context, error: unknown, listener: (response: Response) => void): void {
  watchFinalized(c).listeners.push(() => {
    // Hono 5 wraps what is not an Error.
    if (c.error === error || c.error?.cause === error) listener(c.res);
  });
}

/**
 * `c.header()` copies `c.res`, which throws while that is sent, and up to Hono 4.13.0 also afterwards.
 * A handler that goes on after a timeout would fail there, or in `c.redirect()`, with its work half done.
 */
export function allowLateHeaders(c: Context): void {
  const { header } = c;
  function setHeader(name: string, value?: string, options?: { readonly append?: boolean }): void {
    const isSent = c.finalized && (c.res.bodyUsed || c.res.body?.locked);
    if (!isSent) header(name, value, options);
    else if (value === undefined) c.res.headers.delete(name);
    else if (options?.append) c.res.headers.append(name, value);
    else c.res.headers.set(name, value);
  }
  // In Hono 5 it is a getter, which cannot be assigned.
  Object.defineProperty(c, "header", { value: setHeader, configurable: true, writable: true });
}

/**
 * Hono drops the response of a mounted step if there is one already, and nothing else refers to it. But the helpers of
 * `hono/streaming` pass their body to `c.newResponse()`.
 *
 * @returns a function that returns the latest body which was passed after a response was given, unless it is being sent.
 */
export function watchLateStreams(c: Context): () => ReadableStream | undefined {
  const newResponse = c.newResponse as (...args: unknown[]) => Response;
  let latest: ReadableStream | undefined;
  function noteAndRespond(body: unknown, ...rest: unknown[]): Response {
    if (body instanceof ReadableStream && c.finalized) latest = body;
    return newResponse(body, ...rest);
  }
  Object.defineProperty(c, "newResponse", { value: noteAndRespond, configurable: true, writable: true });
  return () => (latest && latest !== c.res.body ? latest : undefined);
}
