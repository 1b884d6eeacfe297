import type { Context } from "hono";
import { isTaken } from "../body-end.ts";

/**
 * Called with a response before it becomes `c.res`, where Hono adds the headers of the former one. It may return
 * another in its place.
 */
type Listener = ((response: Response) => void) | ((response: Response) => Response);

const listeners = new WeakMap<Context, Set<Listener>>();

/**
 * The latest listener is called first, so it sees the response before earlier ones change it.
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
      // @hono/node-server builds a response only when it is first read, and that throws once it has been sent.
      if (response) void c.res.body;
    },
    configurable: true,
  });
  listeners.set(c, all);
  return all;
}

const dispatches = new WeakMap<Context, number>();

/** Counts the functions that Hono has started. It sets `routeIndex` for each, also for those inside `every()`. */
export function countDispatches(c: Context): number {
  if (dispatches.has(c)) return dispatches.get(c) ?? 0;
  let { routeIndex } = c.req;
  function set(index: number): void {
    routeIndex = index;
    dispatches.set(c, countDispatches(c) + 1);
  }
  Object.defineProperty(c.req, "routeIndex", { get: () => routeIndex, set });
  dispatches.set(c, 0);
  return 0;
}

/** Copies the response to a late error. Hono makes it `c.res`, so it may still be sent in place of the timeout's. */
export function copyErrorResponse(response: Response): Response {
  if (isTaken(response)) return response;
  const copy = response.clone();
  // Cancelling a cloned body waits until the other one has been read, and the copy may never be.
  copy
    .clone()
    .arrayBuffer()
    .catch(() => {});
  return copy;
}

/** In Hono 5 the methods of a context are getters, which cannot be assigned. */
export function replaceMethod(c: Context, name: keyof Context, method: unknown): void {
  Object.defineProperty(c, name, { value: method, configurable: true, writable: true });
}
