import { type Context, Hono } from "hono";
import { createLocks, lockedResponse, restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { waitUntilOf } from "../../packages/sdk/http/hono/store-options.ts";
import { idempotent } from "../../packages/sdk/http/index.ts";

// Returns a fetched response through each wrapper. The request's headers specify the origin and the database.

const store = ({ req }: Context) =>
  restStore({ url: req.header("x-gateway") ?? "", token: req.header("x-token") ?? "" });
const proxy = ({ req }: Context) =>
  fetch(req.header("x-origin") ?? "", JSON.parse(req.header("x-init") ?? "{}"));
const newName = () => crypto.randomUUID();

function locks(c: Context) {
  const waitUntil = waitUntilOf(c);
  return createLocks({ store: store(c), ...(waitUntil && { waitUntil }) });
}

export default new Hono()
  .post("/lockedResponse", (c) => lockedResponse(locks(c), newName(), () => proxy(c)))
  .post("/lockRoute", lockRoute(newName, { store }, proxy))
  .post("/idempotency", idempotency({ store, scope: () => "ann" }), proxy)
  .post("/idempotent", (c) => idempotent(() => proxy(c), { store: store(c), scope: () => "ann" })(c.req.raw))
  .post("/events", (c) =>
    lockedResponse(locks(c), "events", { signal: c.req.raw.signal, cancelOnDisconnect: true }, () =>
      proxy(c),
    ),
  );
