import { Hono } from "hono";
import type { Store } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import {
  type IdempotentOptions,
  type IdempotentRun,
  idempotent,
  idempotentRun,
} from "../../packages/sdk/http/index.ts";
import type { Route } from "./payment-app.ts";

// Puts the same handler behind the fetch wrapper and the Hono middleware.

export type KeyedHandler = (request: Request, run: IdempotentRun) => Response | Promise<Response>;
export type WrapperOptions = Partial<IdempotentOptions<[]>>;
export type Wrap = (handler: KeyedHandler, options: WrapperOptions) => Route;

const scope = () => "ann";

const wrapFetch: Wrap = (handler, options) =>
  idempotent((request: Request) => handler(request, idempotentRun(request) as IdempotentRun), {
    scope,
    ...options,
  });

const wrapHono: Wrap = (handler, options) =>
  new Hono().post("/pay", idempotency({ scope, ...options } as never), (c) =>
    handler(c.req.raw, c.var.idempotency as IdempotentRun),
  ).fetch;

export const WRAPPERS = Object.entries({ "idempotent()": wrapFetch, "Hono's idempotency()": wrapHono });

function lockedRoute(handler: KeyedHandler, { store }: WrapperOptions) {
  return lockRoute(crypto.randomUUID(), { store: store as Store }, ({ req: { raw } }) =>
    handler(raw, idempotentRun(raw) as IdempotentRun),
  );
}

/** The same, with the handler inside `lockRoute`. The options must include a store. */
export const LOCKED_WRAPPERS = Object.entries<Wrap>({
  "lockRoute after idempotency()": (handler, options) =>
    new Hono().post("/pay", idempotency({ scope, ...options } as never), lockedRoute(handler, options)).fetch,
  "lockRoute in a wrapped app"(handler, options) {
    const app = new Hono().post("/pay", lockedRoute(handler, options));
    return wrapFetch((request) => app.fetch(request), options);
  },
});
