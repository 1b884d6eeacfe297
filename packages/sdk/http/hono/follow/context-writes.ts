import type { Context } from "hono";
import { ENCODING_HEADERS } from "../../../core/calls/fetched-body.ts";
import { isTaken } from "./body-end.ts";

/**
 * Called before a response becomes `c.res` and Hono merges in the previous response's headers. Can return a
 * replacement.
 */
type Listener = ((response: Response) => void) | ((response: Response) => Response);

const listeners = new WeakMap<Context, Set<Listener>>();

/**
 * The newest listener runs first, so it sees the response before older listeners change it.
 *
 * @returns a function that removes the listener.
 */
export function onResponse(c: Context, listener: Listener): () => void {
  const all = listeners.get(c) ?? watchResponses(c);
  all.add(listener);
  return () => all.delete(listener);
}

function watchResponses(c: Context): Set<Listener> {
  const all = new Set<Listener>();
  const prototype: object = Object.getPrototypeOf(c);
  Object.defineProperty(c, "res", {
    get: () => Reflect.get(prototype, "res", c),
    set(given: Response | undefined) {
      let response = given;
      if (response) for (const listener of [...all].reverse()) response = listener(response) ?? response;
      Reflect.set(prototype, "res", response, c);
      // @hono/node-server builds responses lazily on first read, which throws if the response was already sent.
      if (response) void c.res.body;
    },
    configurable: true,
  });
  listeners.set(c, all);
  return all;
}

/**
 * Detects each part of an `every()` step, which resets `routeIndex` to the step's index. Replaces the previous
 * listener.
 */
export function onPartOfStep({ req }: Context, listener: () => void): void {
  const ofStep = req.routeIndex;
  let current = ofStep;
  function set(index: number): void {
    current = index;
    if (index === ofStep) listener();
  }
  Object.defineProperty(req, "routeIndex", { get: () => current, set, configurable: true });
}

/** Copies a late error's response. Hono assigns it to `c.res`, so it may still be sent instead of the timeout's. */
export function copyErrorResponse(response: Response): Response {
  if (isTaken(response)) return response;
  const copy = response.clone();
  // Canceling a cloned body blocks until the other branch is read, and the copy might never be read.
  copy
    .clone()
    .arrayBuffer()
    .catch(() => {});
  return copy;
}

/** Hono adds the previous response's headers to the next one, which would restore those that `partsToCopy` removed. */
export function replaceWithCopy(c: Context, copy: Response): void {
  const removed = ENCODING_HEADERS.filter((name) => !copy.headers.has(name));
  c.res = copy;
  for (const name of removed) c.res.headers.delete(name);
}

/** In Hono 5, context methods are getters and can't be assigned. */
export function replaceMethod(c: Context, name: keyof Context, method: unknown): void {
  Object.defineProperty(c, name, { value: method, configurable: true, writable: true });
}
